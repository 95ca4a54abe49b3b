"""The files of election folders that the program makes: a new one, a rehearsal, the votes that follow."""
