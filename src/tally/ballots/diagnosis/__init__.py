"""Why a sheet was refused (起因): which of its problems is the cause, and which only follow from it."""
