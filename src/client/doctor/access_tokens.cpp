// caduceus doctor token make, list, revoke: which other programs may ask this agent, and for what (docs/connect/fhir.md).
#include "client/doctor/access_tokens.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "client/doctor/card_input.h"
#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_grants.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/employment.h"
#include "client/operation/operation.h"
#include "core/base/shown_text.h"
#include "core/crypto/aead.h"
#include "core/crypto/hash.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;
using FileClock = fs::file_time_type::clock;

constexpr std::string_view prefix = "caduceus_";  // by which a search for leaked secrets knows one

// A file's time is when its token was used last. 1970: never.
fs::file_time_type never() { return FileClock::from_sys(std::chrono::sys_seconds{}); }

fs::path ended_token(fs::path file, TokenEnd reason) { return file += reason == TokenEnd::dismissal ? ".dismissal" : ".passphrase"; }

using TokenRightName = OneOf<"read", "write", "ask">;
struct MadeToken {
  std::string token;
  std::string name;
  std::vector<TokenRightName> may;
  CADUCEUS_KEYS(MadeToken, token, name, may);
};
struct TokenRow {
  std::string id;
  std::string name;
  std::vector<TokenRightName> may;
  std::vector<std::string> patients;
  std::string for_;  // which patients, in words
  Time made;
  std::optional<Time> used;
  CADUCEUS_KEYS(TokenRow, id, name, may, patients, for_, made, used);
};
struct TokenRows {
  std::vector<TokenRow> tokens;
  CADUCEUS_KEYS(TokenRows, tokens);
};
struct RevokedToken {
  std::string revoked;
  CADUCEUS_KEYS(RevokedToken, revoked);
};

constexpr std::array<std::pair<TokenRightName, TokenRight>, 3> token_rights{
    {{TokenRightName("read"), TokenRight::read}, {TokenRightName("write"), TokenRight::write}, {TokenRightName("ask"), TokenRight::ask}}};

// With --offline none of these asks anybody, so a page is answered beside what waits for the network.
struct MakeTokenInput : OfflineInput {
  std::string name;
  std::vector<std::string> rights;
  std::vector<std::string> known;

  void declare(const Command& command) {
    OfflineInput::declare(command);
    command.add_option("--name", name, "A name for the program that will use the token").required();
    command.add_option("--may", rights, "The token's permissions: read records, write records, or ask for consent")
        .required()
        .delimiter(',')
        .one_of({"read", "write", "ask"});
    command.add_option("--known", known, "Limit the token to this patient: a name or id from caduceus doctor patients").one_each_time();
  }
};
struct RevokeTokenInput : OfflineInput {
  std::string token;

  void declare(const Command& command) {
    OfflineInput::declare(command);
    command.add_option("--token,token", token, "The token's id or its prefix, from caduceus doctor token list").required();
  }
};

AccessTokens tokens_of(DoctorSession& session) { return {session.folder(), session.chains().member().table_key()}; }

std::vector<TokenRightName> rights_of(const TokenTerms& terms) {
  std::vector<TokenRightName> all;
  for (const auto& [name, right] : token_rights) {
    if (terms.may(right)) all.push_back(name);
  }
  return all;
}

// Says for whom a token is: "all patients", or their names.
std::string patients_of(const DoctorSession& session, const TokenTerms& terms) {
  std::string all;
  for (const Identity& one : terms.patients.items) all += (all.empty() ? "" : ", ") + patient_in_words(session.step(), one);
  return all.empty() ? session.say(Phrase::token_for_all) : all;
}

Result<Reported<MadeToken>> make_token(DoctorSession& session, const MakeTokenInput& input) {
  TokenTerms terms{{one_line(input.name)}, 0, {}, session.now()};
  if (terms.name.value.empty()) return session.fail(Phrase::text_empty, {"--name"});
  if (terms.name.value.size() > 64) return session.fail(Phrase::text_too_long, {"--name", "64"});
  for (const auto& [name, right] : token_rights) {
    if (std::ranges::find(input.rights, name.text()) != input.rights.end()) terms.rights |= static_cast<Byte>(right);
  }
  for (const std::string& known : input.known) {
    const CardInput hers{{}, known};
    TRY(const roles::Card card, hers.read(session));
    terms.patients.items.push_back(card.patient.identity);
  }
  if (terms.patients.items.size() > 256) return session.fail(Phrase::token_has_too_many);
  TRY_VOID(check_employment(session.folder(), session.now(), [&](const Licence& licence) {
    return !input.is_offline && ask_dismissal(session.chains().sup(), licence).value_or(false);
  }));
  const AccessTokens tokens = tokens_of(session);
  TRY(const std::string token, tokens.make(terms, session.random()));
  // The token is stored first: a change of passphrase then either ends it, or is noticed here.
  if (!MemberFolder(session.folder()).open(session.passphrase())) {
    TRY_VOID(tokens.revoke(hash_of_token(token)));
    return failure("the passphrase was changed: start again with the new one to make a token");
  }
  Reported report(MadeToken{token, terms.name.value, rights_of(terms)});
  report.say(session.say(Phrase::access_token), token).say(session.say(Phrase::token_shown_once, {terms.name.value}));
  return report;
}

Result<Reported<TokenRows>> list_tokens(DoctorSession& session, const OfflineInput& /*input*/) {
  Reported<TokenRows> report;
  std::vector<std::vector<std::string>> rows;
  for (const AccessToken& one : tokens_of(session).all()) {
    const std::string id = to_hex(one.id), used = one.used ? to_text(*one.used) : session.say(Phrase::token_not_used);
    std::vector<std::string> patients;
    for (const Identity& patient : one.terms.patients.items) patients.push_back(to_string(patient));
    const auto rights = rights_of(one.terms);
    report.output.tokens.push_back(
        {id, one.terms.name.value, rights, std::move(patients), patients_of(session, one.terms), one.terms.made, one.used});
    rows.push_back({id.substr(0, 8), one_line(one.terms.name.value), ShownValue(output_json(rights)).text(),
                    patients_of(session, one.terms), session.say(Phrase::token_used, {used})});
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(session.say(Phrase::nothing_here));
  return report;
}

Result<Reported<RevokedToken>> revoke_token(DoctorSession& session, const RevokeTokenInput& input) {
  const AccessTokens tokens = tokens_of(session);
  std::vector<Bytes32> known;
  for (const AccessToken& one : tokens.all()) known.push_back(one.id);
  const auto id = choose_id(input.token, known);
  if (!id) return session.fail(Phrase::no_such_token, {one_line(input.token)});
  TRY_VOID(tokens.revoke(*id));
  Reported report(RevokedToken{to_hex(*id).substr(0, 8)});
  report.say(session.say(Phrase::token_revoked), report.output.revoked);
  return report;
}

}  // namespace

bool TokenTerms::is_for(const Identity& patient) const {
  return patients.items.empty() || std::ranges::find(patients.items, patient) != patients.items.end();
}

AccessTokens::AccessTokens(const fs::path& folder, const SecretKey& table_key)
    : folder_(folder / "tokens"), key_(derive_key(KeyHash::hsk, "access tokens", {table_key.expose()})) {}

Result<std::string> AccessTokens::make(const TokenTerms& terms, Rng& rng) const {
  std::string token = std::string(prefix) + to_hex(rng.bytes<32>());
  const Bytes32 id = hash_of_token(token);
  TRY_VOID(make_folder(folder_));
  TRY_VOID(write_durably(path_of(id), seal(key_, id, encode(terms), rng), IfExists::fail));
  std::error_code ignored;
  fs::last_write_time(path_of(id), never(), ignored);
  return token;
}

std::optional<AccessToken> AccessTokens::read(const Bytes32& id) const {
  const auto sealed = read_whole(path_of(id), std::size_t{64} << 10U);
  if (!sealed) return std::nullopt;
  const auto opened = open(key_, id, sealed->expose());
  auto terms = opened ? decode<TokenTerms>(opened->expose()) : tl::unexpected(opened.error());
  if (!terms) return std::nullopt;
  AccessToken token{id, *std::move(terms), {}};
  std::error_code error;
  const fs::file_time_type used = fs::last_write_time(path_of(id), error);
  if (error || used <= never()) return token;
  const auto since_1970 = std::chrono::duration_cast<std::chrono::milliseconds>(FileClock::to_sys(used).time_since_epoch());
  token.used = Time(static_cast<std::uint64_t>(since_1970.count()));
  return token;
}

std::vector<AccessToken> AccessTokens::all() const {
  std::vector<AccessToken> all;
  std::error_code error;
  for (auto file = fs::directory_iterator(folder_, error); !error && file != fs::directory_iterator(); file.increment(error)) {
    const auto name = from_hex(file->path().filename().string());
    const auto id = name ? decode<Bytes32>(*name) : reject(Reject::too_short);
    auto token = id ? read(*id) : std::nullopt;
    if (token) all.push_back(*std::move(token));
  }
  std::ranges::sort(all, {}, [](const AccessToken& one) { return std::pair(one.terms.made, one.id); });
  return all;
}

Result<void> AccessTokens::revoke(const Bytes32& id) const {
  std::error_code error;
  fs::remove(path_of(id), error);
  if (error) return failure("cannot remove " + path_of(id).string() + ": " + error.message());
  return sync_folder(folder_);
}

std::optional<AccessToken> AccessTokens::find(std::string_view token) const {
  return token.starts_with(prefix) ? read(hash_of_token(token)) : std::nullopt;
}

Bytes32 hash_of_token(std::string_view token) { return hash({as_bytes("access token"), as_bytes(token)}); }

std::vector<Bytes32> token_ids_in(const fs::path& folder) {
  std::vector<Bytes32> all;
  std::error_code error;
  for (fs::directory_iterator file(folder / "tokens", error), end; !error && file != end; file.increment(error)) {
    if (const auto id = decode<Bytes32>(from_hex(file->path().stem().string()).value_or(Bytes()))) all.push_back(*id);
  }
  return all;
}

Result<void> AccessTokens::check_not_ended(std::string_view token) const { return check_token_not_ended(folder_.parent_path(), token); }

Result<void> check_token_not_ended(const fs::path& folder, std::string_view token) {
  const fs::path file = folder / "tokens" / to_hex(hash_of_token(token));
  std::error_code unknown;
  if (fs::exists(ended_token(file, TokenEnd::dismissal), unknown)) return failure("this token ended when the doctor left the hospital");
  if (fs::exists(ended_token(file, TokenEnd::passphrase), unknown)) {
    return failure("this token ended when the doctor's passphrase was changed: ask the doctor for a new token");
  }
  return {};
}

void AccessTokens::mark_used(const Bytes32& id) const {
  std::error_code ignored;  // it may have been revoked just now
  fs::last_write_time(path_of(id), FileClock::now(), ignored);
}

Result<std::size_t> end_tokens(const fs::path& folder, TokenEnd reason) {
  const fs::path tokens = folder / "tokens";
  std::vector<fs::path> files;
  std::error_code error;
  const auto has_failed = [&] { return error && error != std::errc::no_such_file_or_directory; };
  for (auto file = fs::directory_iterator(tokens, error); !error && file != fs::directory_iterator(); file.increment(error)) {
    if (from_hex(file->path().filename().string())) files.push_back(file->path());
  }
  if (has_failed()) return failure("cannot read {0}: {1}", {tokens.string(), Failure(error.message())});
  for (const fs::path& file : files) {
    fs::rename(file, ended_token(file, reason), error);
    if (has_failed()) return failure("cannot write {0}: {1}", {tokens.string(), Failure(error.message())});
  }
  if (!files.empty()) TRY_VOID(sync_folder(tokens));
  return files.size();
}

Result<std::size_t> change_passphrase_and_end_tokens(const fs::path& folder, const SecretBytes& old, const SecretBytes& replacement) {
  TRY_VOID(MemberFolder(folder).change_passphrase(old, replacement));
  return end_tokens(folder, TokenEnd::passphrase);
}

void add_tokens(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "token make", "Create a FHIR API token, which is shown only once",
                            "doctor token make --dir dr-lee --name 'ward system' --may read,write", make_token));
  table.push_back(operation(Effect::reads, "token list", "List the tokens, with their permissions and last use",
                            "doctor token list --dir dr-lee", list_tokens));
  table.push_back(
      operation(Effect::writes, "token revoke", "Revoke a token immediately", "doctor token revoke 3f --dir dr-lee", revoke_token));
}

}  // namespace caduceus
