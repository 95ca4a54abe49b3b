"""Why a ballot, a person or a rule came out as it did, and what would change that."""
