# Everything runs in .venv, made from this file alone: Python 3.11 with venv, and make, are all that must be there.
PYTHON ?= python3
# `make kit PYTHON=ARCHIVE` names what goes into the kit, not what runs here.
MAKER  := $(if $(filter kit release,$(MAKECMDGOALS)),python3,$(PYTHON))
BROUGHT = $(if $(filter command,$(origin PYTHON)),$(PYTHON))
VENV   := .venv
BIN    := $(VENV)/bin
READY  := $(VENV)/.ready
# The program alone is enough to show it; where the tools of development are there, they bring it along.
PROGRAM := $(firstword $(wildcard $(READY)) $(VENV)/.program)
SENTENCES := src/tally/messages/locale/en/LC_MESSAGES/tally

# Where the environment forbids compiled modules, every process that a test starts would compile the program again.
export PYTHONDONTWRITEBYTECODE :=

.PHONY: demo demo-all test long explore check bench renew recounts scans proofs flips broken fuzz lock audit release coverage clean mutate copies slips kit

$(READY): pyproject.toml
	$(MAKER) -m venv $(VENV)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --editable '.[dev]'
	$(BIN)/python -m compileall -q src
	touch $@

$(VENV)/.program: pyproject.toml
	$(MAKER) -m venv $(VENV)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --editable .
	$(BIN)/python -m compileall -q src
	touch $@

demo: $(PROGRAM)
	$(BIN)/tally verify-margin --election sample_ballots/congress
	$(BIN)/tally count sample_ballots/congress/ballots.xlsx --election sample_ballots/congress
	$(BIN)/tally report --election sample_ballots/congress --only D12 --format txt
	@echo "不用命令，在浏览器里录票、计票：$(BIN)/tally desk --election sample_ballots/congress"

demo-all: demo
	$(BIN)/tally plan sample_ballots/plan
	$(BIN)/tally recommend sample_ballots/recommend
	$(BIN)/tally appraise sample_ballots/appraise
	$(BIN)/tally delegates sample_ballots/delegates
	$(BIN)/tally credentials sample_ballots/credentials
	$(BIN)/tally checkin sample_ballots/checkin
	$(BIN)/tally hands sample_ballots/hands

# The program reads its sentences compiled; what is written by hand is the .po.
$(SENTENCES).mo: $(SENTENCES).po scripts/catalogue.py | $(READY)
	$(BIN)/python scripts/catalogue.py

# Everything that is made from something else: compiled messages, the reference pages, the expected papers.
renew: $(READY)
	$(BIN)/python scripts/catalogue.py
	$(BIN)/python scripts/reference.py
	$(BIN)/python scripts/rule_docs.py
	$(BIN)/python scripts/golden_papers.py

test: $(READY) $(SENTENCES).mo
	$(BIN)/python -m pytest -n auto --dist loadfile -m "not long"

# What one waits for: browsers, office suites, killed processes, thousands of random examples.
long: $(READY) $(SENTENCES).mo
	$(BIN)/python -m pytest -n auto --dist worksteal -m long

# Properties on examples that no run has had before; one that fails is kept in .hypothesis and tried first.
explore: $(READY) $(SENTENCES).mo
	$(BIN)/python -m pytest -n auto --dist loadfile --hypothesis-profile=explore tests/property tests/refuse tests/unit

check: $(READY) $(SENTENCES).mo
	$(BIN)/ruff check src tests scripts
	$(BIN)/ruff format --check src tests scripts
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python scripts/source_form.py
	$(BIN)/python scripts/reference.py --check
	$(BIN)/python scripts/rule_docs.py --check

bench: $(READY)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --editable '.[bench]'
	$(BIN)/python -m pytest tests/bench -o addopts= -p no:cacheprovider --benchmark-json=.bench.json --benchmark-columns=min,median,max,rounds --benchmark-sort=name
	$(BIN)/python scripts/bench_table.py .bench.json docs/benchmarks.md
	rm .bench.json

clean:
	rm -rf $(VENV) out sample_ballots/*/out dist

# The figures of docs/assurance.md: random elections counted twice, honest piles that might pass for copies, proof
# workbooks recalculated, readers fuzzed.
recounts: $(READY)
	$(BIN)/python tests/trust/random_elections.py 10000

copies: $(READY)
	$(BIN)/python tests/trust/copied_piles.py 10000
	$(BIN)/python tests/trust/thinned_piles.py 10000
	$(BIN)/python tests/trust/contained_piles.py 10000
	$(BIN)/python tests/trust/edited_stretches.py 10000
	$(BIN)/python tests/trust/resorted_anywhere.py 10000
	$(BIN)/python tests/trust/typed_twice.py 10000
	$(BIN)/python tests/trust/stacked_piles.py 10000
	$(BIN)/python tests/trust/pasted_heaps.py 10000
	$(BIN)/python tests/trust/added_up.py 10000
	$(BIN)/python tests/trust/dropped_and_doubled.py 500
	$(BIN)/python tests/trust/arranged_sheets.py 3000

slips: $(READY)
	$(BIN)/python tests/trust/slips.py 5
	$(BIN)/python tests/trust/slips.py 5 half
	$(BIN)/python tests/trust/two_typists.py 1000

SHEETS ?= 3000
scans: $(READY)
	$(BIN)/python scripts/measure_scans.py $(SHEETS)

proofs: $(READY)
	$(BIN)/python tests/trust/random_proofs.py 200

flips: $(READY)
	$(BIN)/python tests/trust/flipped_bits.py 1000

broken: $(READY)
	$(BIN)/python tests/trust/broken_inputs.py 2000

FUZZ_SECONDS ?= 3600
fuzz: $(READY)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check --editable '.[fuzz]'
	mkdir -p .fuzz
	$(BIN)/python tests/fuzz/readers.py .fuzz tests/fuzz/corpus -max_total_time=$(FUZZ_SECONDS) -timeout=60

# Every dependency of a release pinned with the hash of each of its files; then what is known against any of them, and a
# bill of materials.
lock: $(READY)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check uv
	$(BIN)/uv pip compile --quiet --generate-hashes --universal --python-version 3.11 --no-header \
		--extra sign --output-file requirements.lock pyproject.toml

# A folder a platform for computers without a network; PYTHON= one archive or several, each an interpreter for one of them.
kit: $(READY)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check uv
	$(BIN)/python scripts/kit.py $(BROUGHT)

# --strict: a dependency that could not be looked up is no dependency without advisories.
audit: $(READY)
	$(BIN)/python -m pip install --quiet --disable-pip-version-check pip-audit
	$(BIN)/pip-audit --requirement requirements.lock --require-hashes --disable-pip --strict

# Version and changelog (VERSION=0.2.0), wheel, bill of materials, kits (PYTHON= as for `kit`), and their hashes.
release: $(READY)
	$(if $(VERSION),$(BIN)/python scripts/new_version.py $(VERSION))
	$(BIN)/python -m pip install --quiet --disable-pip-version-check cyclonedx-bom uv twine
	rm -rf dist
	$(BIN)/python -m build --no-isolation --outdir dist
	$(BIN)/twine check --strict dist/*
	$(BIN)/cyclonedx-py requirements requirements.lock --output-reproducible --output-format JSON --output-file dist/sbom.json
	cp requirements.lock dist/
	$(BIN)/python scripts/kit.py $(BROUGHT)
	cd dist && find . -maxdepth 1 -type f ! -name SHA256SUMS -exec sha256sum {} + > SHA256SUMS && sha256sum --check --quiet SHA256SUMS

# Every test, with the branches it takes in every process: the workers, the commands, the children they fork.
coverage: $(READY)
	rm -f .coverage .coverage.*
	$(BIN)/coverage run -m pytest -n auto --dist loadfile
	$(BIN)/coverage combine --quiet
	$(BIN)/coverage report --skip-covered --sort=cover

# Change one thing at a time and see that a test fails: the numbers of the rule books, then operators, numbers and truth
# values of rules/ and counting/ (docs/mutation.md). Takes about an hour.
mutate: $(READY)
	$(BIN)/python scripts/mutate_code.py
	$(BIN)/python scripts/mutate_books.py
