# shellcheck shell=bash
# Names what is missing on a system without apt, where set-up can install nothing. Sourced by ./dev.

# What shows that the contents of a Debian package are installed: a program, a <header>, a Python module or a /file.
# A package that is not listed has a program of its own name.
declare -A evidence=(
  [ninja-build]=ninja [iproute2]=ip [nodejs]=node [binaryen]=wasm-opt [lld-19]=wasm-ld-19 [llvm-19]=llvm-ar-19
  [procps]=ps [xz-utils]=xz [fonts-noto-cjk]=fc-list [ca-certificates]=/etc/ssl/certs
  [libutf8proc-dev]='<utf8proc.h>' [libboost-url-dev]='<boost/url.hpp>' [libcjose-dev]='<cjose/cjose.h>' [libsystemd-dev]='<systemd/sd-daemon.h>'
  [libssl-dev]='<openssl/ssl.h>' [libboost-dev]='<boost/beast.hpp>' [libargon2-dev]='<argon2.h>' [libcrypto++-dev]='<cryptopp/keccak.h>'
  [libfec-dev]='<fec.h>' [librocksdb-dev]='<rocksdb/db.h>' [libexpected-dev]='<tl/expected.hpp>' [libcli11-dev]='<CLI/CLI.hpp>'
  [nlohmann-json3-dev]='<nlohmann/json.hpp>' [libvalijson-dev]='<valijson/schema.hpp>' [libcurl4-openssl-dev]='<curl/curl.h>'
  [libpugixml-dev]='<pugixml.hpp>' [libzip-dev]='<zip.h>' [libsodium-dev]='<sodium.h>' [libpng-dev]='<png.h>' [libtiff-dev]='<tiffio.h>'
  [libturbojpeg0-dev]='<turbojpeg.h>' [zlib1g-dev]='<zlib.h>' [libgtest-dev]='<gtest/gtest.h>' [libgmock-dev]='<gmock/gmock.h>'
  [librapidcheck-dev]='<rapidcheck.h>' [libfprint-2-dev]='<libfprint-2/fprint.h>' [libglib2.0-dev]='<glib-2.0/glib.h>'
  [python3-aiosmtpd]='import aiosmtpd' [python3-hl7]='import hl7' [googletest]=/usr/src/googletest [wasi-libc]=/usr/lib/wasm32-wasi/libc.a
  [webkit2gtk-driver]=WebKitWebDriver [xvfb]=xvfb-run [python3-gi]='import gi'
  [gir1.2-webkit2-4.1]='import gi; gi.require_version("WebKit2", "4.1")'
  [libc++-19-dev-wasm32]=/usr/lib/llvm-19/lib/wasm32-wasi/libc++.a [libc++abi-19-dev-wasm32]=/usr/lib/llvm-19/lib/wasm32-wasi/libc++abi.a
  [libclang-rt-19-dev-wasm32]=/usr/lib/llvm-19/lib/clang/19/lib/wasi [libclang-rt-19-dev]=/usr/lib/llvm-19/lib/clang/19/lib/linux
)

is_present() {
  case $1 in
    '<'*) printf '#if !__has_include(%s)\n#error\n#endif\n' "$1" | c++ -E -x c++ - ;;
    'import '*) python3 -c "$1" ;;
    /*) [[ -e $1 ]] ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

# require_contents PACKAGE…: ends with a list of those whose contents are missing.
require_contents() {
  local package sign missing=''
  for package; do
    [[ ! $package =~ ^(ccache|mold|systemd|dpkg-dev)$ ]] || continue # for speed, and for the Debian package
    sign=${evidence[$package]:-$package}
    is_present "$sign" || missing+=$'\n'"  $sign (in Debian: $package)"
  done
  [[ -z $missing ]] || die "this system has no apt-get. Install the following yourself, or use a container with Debian 12 or 13:$missing"
}
