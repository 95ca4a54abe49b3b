"""Words beside ballots that no count follows (T885), and how routine ones are told from those worth showing."""
