# shellcheck shell=bash
# Read by prove.sh: gets the files of a pull request's target branch, and says what the pull request changes.

# Fetches the commit $2 into a repository $1 of its own, with the checkout's access: a fetch of depth 1 would cut off the checkout's history.
fetch_target() {
	local entry count=0
	while IFS= read -r -d '' entry; do
		local -x "GIT_CONFIG_KEY_$count=${entry%%$'\n'*}" "GIT_CONFIG_VALUE_$count=${entry#*$'\n'}"
		count=$((count + 1))
	done < <(git config --local --includes --null --get-regexp '^(http|credential|url)\.|^core\.sshcommand$')
	git init --quiet --bare "$1" &&
		GIT_CONFIG_COUNT=$count git --git-dir="$1" fetch --quiet --depth=1 -- "$(git remote get-url origin)" "$2"
}

# Checks the commit $2 out below the folder $1, and prints the place there that corresponds to the working folder.
check_out_target() {
	local place
	place=$1/files/$(git rev-parse --show-prefix) && mkdir -p "$place" && fetch_target "$1/git" "$2" &&
		GIT_LFS_SKIP_SMUDGE=1 git --git-dir="$1/git" --work-tree="$1/files" read-tree --reset -u FETCH_HEAD &&
		echo "$place"
}

# Prints Markdown on how each design differs from its counterpart in the folder $1, which it copies to the file $2 for its name.
# shellcheck disable=SC2016 # The backticks are Markdown's.
tell_changes() {
	local target=$1 copy=$2 design before
	shift 2
	for design in "$@"; do
		[ -f "$design" ] || continue
		before=$target/$(realpath --no-symlinks --relative-to=. -- "$design")
		printf '```text\n'
		if [ ! -f "$before" ] || [ "$before" -ef "$design" ]; then
			echo "$design is new or renamed."
		elif cmp -s -- "$before" "$design"; then
			echo "$design has not changed."
		else
			cp -- "$before" "$copy"
			ringproof compare --static -- "$copy" "$design" 2>&1
		fi | tr -d '`'
		printf '```\n\n'
	done
}
