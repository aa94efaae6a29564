#!/bin/bash
# Proves the designs of the environment, prints the findings as annotations and adds each verdict to the job's summary.
# In a pull request or a merge queue the exit code says whether anything got worse than on the target branch. Elsewhere it is the verdict's own.
set -uo pipefail
# shellcheck source=.ci/action/tool.sh
source "$(dirname "${BASH_SOURCE[0]}")/tool.sh"
# shellcheck source=.ci/action/target-branch.sh
source "$(dirname "${BASH_SOURCE[0]}")/target-branch.sh"
summary=${GITHUB_STEP_SUMMARY:-/dev/null}
# New and outside of the checkout: what a pull request brings along is none of our runs.
out=$(mktemp -d "${RUNNER_TEMP:-${TMPDIR:-/tmp}}/ringproof-runs-XXXXXXXX")

options=(--engine "$ENGINE" --out "$out" --keep-going)
[ -z "${SEED:-}" ] || options+=(--seed "$SEED")
[ -z "$BASELINE" ] || options+=(--baseline "$BASELINE")
[ "$STRICT" != true ] || options+=(--strict)
[ -z "${SEEDS:-}" ] || options+=(--seeds "$SEEDS")
read -r -d '' -a scenarios <<<"${SCENARIOS:-}"
for scenario in "${scenarios[@]}"; do options+=("--scenario=$scenario"); done

read -r -d '' -a designs <<<"$DESIGNS"
# The Docker daemon has to see this folder, because the earlier services may mount files of it.
base=$(mktemp -d -p "${RUNNER_TEMP:-${TMPDIR:-/tmp}}")
trap 'rm -rf "$base"' EXIT
changes=
if { read -r branch && read -r commit; } < <(node "$(dirname "${BASH_SOURCE[0]}")/base-commit.mjs"); then
	if ! target=$(check_out_target "$base" "$commit"); then
		warning='The target branch could not be fetched, so nothing is compared with it.'
		echo "::warning title=Ringproof::$warning"
		printf '%s\n\n' "$warning" >>"$summary"
	else
		changes=$(tell_changes "$target" "$base/before.yaml" "${designs[@]}")
		if [ -z "$BASELINE" ] && [ "$STRICT" != true ] && [ "${COMPARE:-true}" != false ]; then
			if [[ $(ringproof prove --help) == *--against* ]]; then
				options+=(--against "$target")
			else
				echo '::warning title=Ringproof::This package is too old to fail on what got worse than on the target branch.'
			fi
		fi
	fi
fi

code=0
# A file may be called like an option.
ringproof prove "${options[@]}" -- "${designs[@]}" || code=$?

# What the job's earlier steps have told, so that this one does not repeat it.
told=${RUNNER_TEMP:-$base}/ringproof-told
touch "$told" "$base/annotations"
# A run that broke off has no result, but its logs say why.
for run in "$out"/[0-9]*/; do
	[ ! -e "$run/annotations.txt" ] || cat "$run/annotations.txt" >>"$base/annotations"
	[ ! -e "$run/report.md" ] || cat "$run/report.md" >>"$summary"
done
# Two annotations are the same if they have the same level, place and title.
awk -F :: 'FILENAME == ARGV[1] { told[$2]; next } !($2 ~ / file=/ && $2 in told)' "$told" "$base/annotations"
cat "$base/annotations" >>"$told"
if [ -n "$changes" ] && digest=$(sha256sum <<<"${changes//"$base"/}") && ! grep -qxF "$digest" "$told"; then
	printf '\n<details><summary>The forecast beside that of %s</summary>\n\n%s\n\n</details>\n\n' "$branch" "$changes" >>"$summary"
	echo "$digest" >>"$told"
fi

# A workflow run takes each artifact's name once, and code scanning replaces the findings of a category.
name=${NAME:-ringproof}
[ "${MATRIX:-null}" = null ] || name+=-$(sha256sum <<<"$MATRIX" | cut -c1-8)
{
	if [ -n "$(ls -A "$out")" ]; then
		echo "name=$name"
		echo "spare-name=$name-${out##*-}"
		echo "runs=$out"
	fi
	if [ -e "$out/latest" ]; then
		node "$(dirname "${BASH_SOURCE[0]}")/merge-sarif.mjs" "$out"/[0-9]*/design.sarif >"$out/all.sarif"
		echo "run=$out/$(readlink "$out/latest")"
	fi
} >>"${GITHUB_OUTPUT:-/dev/null}"
exit "$code"
