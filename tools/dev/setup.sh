# shellcheck shell=bash
# What a fresh Debian 12 or 13 lacks. Sourced by ./dev.

# shellcheck disable=SC1091
read -r system codename < <(source /etc/os-release 2>/dev/null || true; echo "${ID:-unknown}-${VERSION_ID:-} ${VERSION_CODENAME:-}")
# Debian 12's default Boost is too old.
boost_package=libboost-dev
[[ $codename != bookworm ]] || boost_package=libboost1.81-dev

base_packages=(
  g++ cmake ninja-build make ccache mold git ca-certificates dpkg-dev file iproute2 procps
  libssl-dev "$boost_package" libargon2-dev libcrypto++-dev libfec-dev librocksdb-dev libexpected-dev libcli11-dev nlohmann-json3-dev
  libvalijson-dev libcurl4-openssl-dev libpugixml-dev libzip-dev libsodium-dev libpng-dev libtiff-dev libturbojpeg0-dev zlib1g-dev
  libgtest-dev libgmock-dev librapidcheck-dev valgrind faketime systemd python3 zstd
  clang-19 lld-19 llvm-19 libc++-19-dev-wasm32 libc++abi-19-dev-wasm32 libclang-rt-19-dev-wasm32 wasi-libc binaryen googletest
  libutf8proc-dev libfprint-2-dev libglib2.0-dev pkgconf python3-aiosmtpd python3-hl7 openssl curl
)
clang_packages=(clang-tidy-19 clang-format-19 libclang-rt-19-dev shellcheck)
# A real object store for tests (0.65 GB): ./dev test --ceph.
ceph_packages=(ceph-mon ceph-mgr ceph-osd radosgw curl openssl)
# Browsers for the tests of the pages, with Chinese letters, and a reverse proxy.
page_packages=(chromium firefox-esr fonts-noto-cjk nginx)
oldest_node=18

# install_missing PACKAGE…: with apt-get, and only if one is missing.
install_missing() {
  local package missing=() installed unknown as_root=()
  if ! command -v apt-get >/dev/null; then
    require_contents "$@"
    return
  fi
  installed=$(dpkg-query -W -f '${Package} ${db:Status-Abbrev}\n' "$@" 2>/dev/null || true)
  for package; do
    [[ $'\n'$installed == *$'\n'"$package ii "* ]] || missing+=("$package")
  done
  ((${#missing[@]} > 0)) || return 0
  if ((EUID != 0)); then
    command -v sudo >/dev/null || die "these packages are missing, and installing them needs root or sudo: ${missing[*]}"
    as_root=(sudo)
  fi
  headline "setup: installing ${missing[*]}"
  local apt=("${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0)
  "${apt[@]}" update || die 'apt-get update failed: is there a network, and may you use sudo?'
  unknown=$(printf '%s\n' "${missing[@]}" | grep -vxFf <(apt-cache pkgnames) | xargs) || true
  [[ -z $unknown ]] || die "apt has no such packages on this system ($system); Debian 12 and 13 have them: $unknown"
  "${apt[@]}" install -y --no-install-recommends "${missing[@]}" || die "apt-get could not install: ${missing[*]}"
  # Debian starts these servers on every interface. The tests run their own.
  for package in nginx prometheus; do
    if [[ " ${missing[*]} " == *" $package "* && -d /run/systemd/system ]]; then "${as_root[@]}" systemctl disable --now "$package"; fi
  done
}

# Prints the packages whose headers our sources include, though no package of base_packages brings them: a fresh machine lacks them.
unnamed_packages() {
  local named header path
  named=$(apt-cache depends --recurse --no-{recommends,suggests,conflicts,breaks,replaces,enhances} "${base_packages[@]}" | grep '^[a-z]' | sort -u)
  grep -rhoE '^ *# *include <[^>]+>' src test bench --include='*.h' --include='*.cpp' | sed -E 's/.*<(.+)>/\1/' | sort -u | while read -r header; do
    for path in {/usr/include,/usr/include/x86_64-linux-gnu}/"$header"; do [[ ! -f $path ]] || readlink -f "$path"; done
  done | xargs dpkg-query -S | sed 's/:.*//' | sort -u | comm -23 - <(echo "$named")
}

node_version() {
  local version
  version=$(node --version 2>/dev/null) || version=v0
  version=${version#v}
  echo "${version%%.*}"
}

install_base() {
  local wanted=("${base_packages[@]}")
  # Another Node than Debian's does as well.
  if (($(node_version) < oldest_node)); then wanted+=(nodejs npm); elif ! command -v npm >/dev/null; then wanted+=(npm); fi
  install_missing "${wanted[@]}"
  hash -r
  (($(node_version) >= oldest_node)) || die "$(command -v node) is older than $oldest_node, and stands before Debian's in PATH"
}

# node_modules of tools/ and web/ are as their lock files say, integrity hashes included; no package runs a script of its own.
install_npm_packages() {
  local folder stamp hash
  for folder in tools web; do
    stamp=$folder/node_modules/.lock-hash
    hash=$(sha256sum <"$folder/package-lock.json")
    [[ ! -f $stamp || $(<"$stamp") != "$hash" ]] || continue
    headline "setup: npm packages of $folder/"
    (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund) || die 'npm ci failed'
    echo "$hash" >"$stamp"
  done
}

# The wallet in a browser is compiled with Debian's sources of these libraries. Apt gets lists of its own for that: the
# machine's stay as they are.
fetch_sources() (
  [[ ! -d build/sources ]] || return 0
  headline 'setup: sources of BearSSL and libsodium'
  local by_hand='unpack the sources of BearSSL 0.6 and libsodium 1.0.18 as build/sources/bearssl-0.6 and build/sources/libsodium-1.0.18'
  command -v apt-get >/dev/null || die "this system has no apt-get: $by_hand"
  local new=$root/build/sources.new archive
  rm -rf "$new" && mkdir -p "$new/apt/lists/partial" && cd "$new/apt" || return
  # shellcheck disable=SC2016
  apt-get indextargets --no-release-info --format 'deb-src $(REPO_URI) $(RELEASE) $(COMPONENT)' "Release: $codename" 'Identifier: Packages' | sort -u >sources.list
  local apt=(apt-get -qq -o Dir::Etc::SourceList="$PWD/sources.list" -o Dir::Etc::SourceParts=- -o Dir::State::Lists="$PWD/lists"
    -o Dir::Cache="$PWD" -o APT::Sandbox::User="$(id -un)")
  "${apt[@]}" update || warn 'not every repository has sources'
  "${apt[@]}" source --tar-only --download-only bearssl libsodium >/dev/null || die "apt-get could not fetch them for $codename: check apt's sources, or $by_hand"
  sha256sum --check --quiet <<'END' || die "this system has other versions of them: $by_hand"
102a625bd8f6155260867a50c508df8d8c3f796985dd744df1a68e5cd1a79004  bearssl_0.6+dfsg.1.orig.tar.xz
d59323c6b712a1519a5daf710b68f5e7fde57040845ffec53850911f10a5d4f4  libsodium_1.0.18.orig.tar.gz
END
  for archive in *.orig.tar.?z; do tar -xf "$archive" -C ..; done
  cd "$root" && rm -r "$new/apt" && mv "$new" build/sources
)

setup() {
  [[ $system == debian-1[23] ]] || warn "made for Debian 12 and 13, not tried on this system ($system)"
  install_base
  install_npm_packages
  fetch_sources
  configure release
  [[ -f build/release/libblst.a ]] || ninja -C build/release blst
}

# configure PRESET: when it was not yet, or the presets changed since. (Ninja itself sees changes of CMakeLists.txt.)
configure() {
  local stamp=build/$1/.configured
  case $1 in asan | tsan | coverage | tidy) install_missing "${clang_packages[@]}" ;; esac
  if [[ ! -f build/$1/build.ninja || ! $stamp -nt CMakePresets.json ]]; then
    headline "configure $1"
    cmake --preset "$1"
    touch "$stamp"
  fi
}
