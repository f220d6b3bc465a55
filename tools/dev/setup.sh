# shellcheck shell=bash
# What a fresh Debian 12 or 13 lacks. Sourced by ./dev.

# shellcheck disable=SC1091
read -r system codename < <(source /etc/os-release 2>/dev/null || true; echo "${ID:-unknown}-${VERSION_ID:-} ${VERSION_CODENAME:-}")
# Debian 12's default Boost is too old.
boost_version=
[[ $codename != bookworm ]] || boost_version=1.81

# Each command installs only the groups that it needs. This one builds the walk-through of the paper.
paper_packages=(
  clang-19 lld-19 cmake ninja-build ccache mold ca-certificates
  libssl-dev "libboost$boost_version-dev" libargon2-dev libcrypto++-dev libfec-dev libsodium-dev libexpected-dev nlohmann-json3-dev libcli11-dev
)
# With those, these build the program with preset quick.
program_packages=(
  llvm-19 git procps xz-utils librocksdb-dev
  libcurl4-openssl-dev libpugixml-dev libzip-dev libpng-dev libtiff-dev libturbojpeg0-dev zlib1g-dev libutf8proc-dev
  "libboost-url$boost_version-dev" libcjose-dev libsystemd-dev
  libc++-19-dev-wasm32 libc++abi-19-dev-wasm32 libclang-rt-19-dev-wasm32 wasi-libc
)
# These build what is shipped: the optimised program, its wallet, the fingerprint reader's program and the Debian package.
release_packages=(g++ binaryen dpkg-dev file libfprint-2-dev libglib2.0-dev pkgconf)
# These build the tests, the simulators and the benchmarks.
test_build_packages=(libgtest-dev libgmock-dev googletest librapidcheck-dev)
# The quick tier runs these.
quick_test_packages=(chromium faketime python3 openssl)
# The other tests run these: two more browsers, Chinese letters, a reverse proxy, a mail server, tools of the system, and the model
# checker Spin, which calls GCC.
slow_test_packages=(firefox-esr fonts-noto-cjk nginx python3-aiosmtpd python3-hl7 valgrind systemd iproute2 curl zstd spin gcc)
slow_test_packages+=(webkit2gtk-driver gir1.2-webkit2-4.1 python3-gi xvfb xauth)
clang_packages=(clang-tidy-19 clang-format-19 libclang-rt-19-dev shellcheck)
# A real object store for tests (0.65 GB): ./dev test --ceph.
ceph_packages=(ceph-mon ceph-mgr ceph-osd radosgw curl openssl)
oldest_node=18

# apt_as_root ARGUMENT…
apt_as_root() {
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@"
}

as_root() { if ((EUID == 0)); then "$@"; else sudo "$@"; fi; }

# install_missing PACKAGE…: with apt-get, and only if one is missing.
install_missing() {
  local package missing=() installed unknown
  if ! command -v apt-get >/dev/null; then
    require_contents "$@"
    return
  fi
  installed=$(dpkg-query -W -f '${Package} ${db:Status-Abbrev}\n' "$@" 2>/dev/null || true)
  for package; do
    [[ $'\n'$installed == *$'\n'"$package ii "* ]] || missing+=("$package")
  done
  ((${#missing[@]} > 0)) || return 0
  ((EUID == 0)) || command -v sudo >/dev/null || die "these packages are missing, and installing them needs root or sudo: ${missing[*]}"
  headline "setup: installing ${missing[*]}"
  apt_as_root update || die 'apt-get update failed: is there a network, and may you use sudo?'
  unknown=$(printf '%s\n' "${missing[@]}" | grep -vxFf <(apt-cache pkgnames) | xargs) || true
  [[ -z $unknown ]] || die "apt has no such packages on this system ($system); Debian 12 and 13 have them: $unknown"
  apt_as_root install -y --no-install-recommends "${missing[@]}" || die "apt-get could not install: ${missing[*]}"
  # Debian starts these servers on every interface. The tests run their own.
  for package in nginx prometheus; do
    if [[ " ${missing[*]} " == *" $package "* && -d /run/systemd/system ]]; then as_root systemctl disable --now "$package"; fi
  done
}

# Prints the packages whose headers our sources include, though no group above brings them: a fresh machine lacks them.
unnamed_packages() {
  local named header path
  named=$(apt-cache depends --recurse --no-{recommends,suggests,conflicts,breaks,replaces,enhances} \
    "${paper_packages[@]}" "${program_packages[@]}" "${release_packages[@]}" "${test_build_packages[@]}" valgrind | grep '^[a-z]' | sort -u)
  grep -rhoE '^ *# *include <[^>]+>' src test bench lab examples --include='*.h' --include='*.cpp' | sed -E 's/.*<(.+)>/\1/' | grep -v ^valijson/ | sort -u | while read -r header; do
    for path in {/usr/include,/usr/include/x86_64-linux-gnu}/"$header"; do [[ ! -f $path ]] || readlink -f "$path"; done
  done | xargs dpkg-query -S | sed 's/:.*//' | sort -u | comm -23 - <(echo "$named")
}

node_version() {
  local version
  version=$(node --version 2>/dev/null) || version=v0
  version=${version#v}
  echo "${version%%.*}"
}

# install_with_node PACKAGE…
install_with_node() {
  local wanted=("$@")
  # Another Node than Debian's does as well.
  if (($(node_version) < oldest_node)); then wanted+=(nodejs npm); elif ! command -v npm >/dev/null; then wanted+=(npm); fi
  install_missing "${wanted[@]}"
  hash -r
  (($(node_version) >= oldest_node)) || die "$(command -v node) is older than $oldest_node, and stands before Debian's in PATH"
}

# install_npm_packages FOLDER…: makes node_modules as the lock file says, integrity hashes included; no package runs a script of its own.
install_npm_packages() {
  local folder stamp hash
  for folder; do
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

# Only the headers of valijson are used. Debian's package depends on Qt, Poco and MariaDB for its adapters, so it is unpacked, not installed.
unpack_valijson() (
  [[ ! -d build/sources/valijson ]] || return 0
  if ! command -v apt-get >/dev/null; then
    require_contents libvalijson-dev
    return
  fi
  headline 'setup: headers of valijson'
  local new=$root/build/sources/valijson.new
  rm -rf "$new" && mkdir -p "$new" && cd "$new" || return
  local download=(apt-get -qq -o APT::Sandbox::User="$(id -un)" download libvalijson-dev)
  "${download[@]}" 2>/dev/null || { apt_as_root update && "${download[@]}"; } || die 'apt-get could not fetch libvalijson-dev'
  dpkg-deb --extract libvalijson-dev_*.deb . && rm libvalijson-dev_*.deb
  cd "$root" && mv "$new" build/sources/valijson
)

# setup_paper [PACKAGE…]: installs what preset paper needs, and these packages. blst's source is among the npm packages of tools/.
setup_paper() {
  [[ $system == debian-1[23] ]] || warn "made for Debian 12 and 13, not tried on this system ($system)"
  install_with_node "${paper_packages[@]}" "$@"
  install_npm_packages tools
}

# setup [PACKAGE…]: installs what preset quick needs for the program, and these packages.
setup() {
  setup_paper "${program_packages[@]}" "$@"
  install_npm_packages web
  fetch_sources
  unpack_valijson
}

# configure PRESET: installs the preset's compiler, and configures if the presets or the installed packages have changed, since CMake
# leaves out what it finds no library for. Ninja itself sees changes of CMakeLists.txt.
configure() {
  local stamp=build/$1/.configured
  case $1 in
    quick | paper) ;;
    secrets) install_missing "${release_packages[@]}" valgrind ;;
    asan | tsan | coverage | tidy) install_missing "${release_packages[@]}" "${clang_packages[@]}" ;;
    *) install_missing "${release_packages[@]}" ;;
  esac
  if [[ ! -f build/$1/build.ninja || ! $stamp -nt CMakePresets.json || /var/lib/dpkg/status -nt $stamp ]]; then
    headline "configure $1"
    cmake --preset "$1" --log-level=WARNING >/dev/null || die "CMake could not configure preset $1"
    touch "$stamp"
  fi
}
