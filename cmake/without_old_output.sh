#!/bin/sh
# Runs a compile command after removing its output. ccache would hash an old precompiled header as an input of the new one,
# and a fresh checkout would then find neither that header nor anything compiled with it in the cache.
previous=
for argument; do
  if [ "$previous" = -o ]; then rm -f "$argument"; fi
  previous=$argument
done
exec "$@"
