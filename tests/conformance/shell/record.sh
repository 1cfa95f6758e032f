#!/bin/bash
# Records crates/terminal/coreutils/tests/golden/*.txt: reruns each case and stores what bash and the tools of this
# machine print. Every case runs in an empty folder with an empty input.
#
#   $ script          a case; further lines of the script begin with "> "
#   anything else     what was printed, standard output and standard error merged
#   ? N               the exit status, when it is not 0
#   = here: text      our shell's differing output, and why (preserved; see the test)
#
# Usage: record.sh FILE…   (a case that is recorded already is recorded again)
set -u
here=/tmp/etcdscope-shell-record
record() {
  local out status line
  rm -rf $here && mkdir -p $here && cd $here || exit 1
  printf '%s\n' "$1" > ../etcdscope-shell-script
  out=$(env -i PATH=/usr/local/bin:/usr/bin:/bin HOME=/root USER=root LANG=C.UTF-8 TZ=UTC timeout 20 \
    bash -O expand_aliases -c "exec 2>&1
$(cat /tmp/etcdscope-shell-script)" < /dev/null
    echo "status=$?")
  status=${out##*status=}
  out=${out%status=*}
  # An interactive shell omits line numbers from its messages.
  out=$(printf '%s.' "$out" | sed -E "s#^bash: (-c: )?line [0-9]+: #bash: #; s#$here#/tmp#g")
  out=${out%.}
  local first='$ '
  while IFS= read -r line; do printf '%s%s\n' "$first" "$line"; first='> '; done <<< "$1"
  if [ -n "$out" ]; then
    printf '%s' "$out"
    [ "${out: -1}" = $'\n' ] || printf '\\c\n'
  fi
  [ "$status" = 0 ] || echo "? $status"
}
for file; do
  file=$(realpath "$file")
  script= case= notes= more=
  {
    while IFS= read -r line || [ -n "$line" ]; do
      case $line in
        '$ '*) [ -n "$case" ] && { record "$script"; printf '%s' "$notes"; }; case=yes more=yes script=${line#'$ '} notes= ;;
        '> '*) [ -n "$more" ] && script+=$'\n'${line#'> '} ;;
        '#'*) [ -z "$case" ] && printf '%s\n' "$line" ;;
        '= here: '*) notes+=$line$'\n' more= ;;
        *) more= ;;
      esac
    done < "$file"
    [ -n "$case" ] && { record "$script"; printf '%s' "$notes"; }
  } > "$file.new"
  mv "$file.new" "$file"
done
