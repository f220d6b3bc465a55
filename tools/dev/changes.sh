# shellcheck shell=bash
# Which files have changed, and which are new enough to be linted. Sourced by ./dev.

# Files that this commit had get no lint pass.
last_unlinted_commit=4e68490

# Prints the commit that the work in hand is compared with: CADUCEUS_BASE; else the upstream branch, where this one is
# ahead of it; else, as in CI's fresh clone, the newest commit that is 12 hours older than HEAD. Nothing if there is none.
base_commit() {
  local fork newest
  if [[ -n ${CADUCEUS_BASE-} ]]; then
    git rev-parse --verify --quiet "$CADUCEUS_BASE^{commit}" || die "CADUCEUS_BASE names no commit: $CADUCEUS_BASE"
  elif fork=$(git merge-base HEAD '@{upstream}' 2>/dev/null) && [[ $fork != "$(git rev-parse HEAD)" ]]; then
    echo "$fork"
  elif newest=$(git log -1 --format=%ct 2>/dev/null); then
    git rev-list -1 --before="@$((newest - 43200))" HEAD
  fi
}

# changed_since COMMIT [OPTION OF GIT DIFF…]: prints the paths that differ from it, uncommitted and untracked ones too. Without a
# commit, every path.
changed_since() {
  if [[ -n $1 ]]; then git diff --name-only "${@:2}" "$1" --; else git ls-files; fi
  git ls-files --others --exclude-standard
}

# Prints the files that were added after last_unlinted_commit. A file that was only moved is not new.
new_files() {
  if git cat-file -e "$last_unlinted_commit^{commit}" 2>/dev/null; then
    changed_since "$last_unlinted_commit" --find-renames --diff-filter=A
  else
    warn "this checkout lacks commit $last_unlinted_commit, so no file is known to be new: git fetch --unshallow"
  fi
}
