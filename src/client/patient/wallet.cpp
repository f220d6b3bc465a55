#include "client/patient/wallet.h"

#include <algorithm>

#include "client/operation/chosen_id.h"
#include "client/patient/chosen_records.h"
#include "client/words/refusals.h"
#include "host/store/public_file.h"

namespace caduceus {
namespace {

Result<std::vector<ChosenRecord>> parse(const Wallet& wallet, const std::string& text) {
  auto chosen = parse_records(text);
  if (!chosen) return wallet.fail(Phrase::bad_place, {chosen.error()});
  return *std::move(chosen);
}

}  // namespace

Wallet::Wallet(std::filesystem::path folder, SecretBytes passphrase, Language language, ChainReader chains)
    : Session(language),
      folder_(std::move(folder)),
      passphrase_(std::move(passphrase)),
      chains_(std::move(chains)),
      net_(chains_.genesis().network()),
      self_{chains_.genesis().authority.parameters.signing, chains_.member().keys, *chains_.member().sealing},
      hospitals_([this](const Identity& hospital) { return chains_.records_of(hospital); }, chains_.member().credentials()) {}

Result<std::unique_ptr<Wallet>> Wallet::open(const std::filesystem::path& folder, SecretBytes passphrase, Language language) {
  TRY(ChainReader chains, ChainReader::open(folder, passphrase));
  const MemberSecrets& member = chains.member();
  if (member.known.identity.role != Role::patient || !member.sealing) {
    return failure(caduceus::say(language, Phrase::not_a_patient, {caduceus::to_string(member.known.identity)}));
  }
  std::unique_ptr<Wallet> wallet(new Wallet(folder, std::move(passphrase), language, std::move(chains)));
  TRY_VOID(wallet->enter());
  return wallet;
}

Result<void> Wallet::enter() {
  if (tables_) return {};
  TRY(tables_, said(TableFolder::open(folder_, chains_.member().table_key(), random_)));
  return {};
}

Result<const PatientAccount*> Wallet::account() {
  if (!account_) {
    TRY(account_, MemberFolder(folder_).open_account(net_, passphrase_));
  }
  return &*account_;
}

Result<roles::Card> Wallet::card() const {
  if (!std::filesystem::exists(folder_ / "card")) return fail(Phrase::not_initialised, {folder_.string()});
  return load<roles::Card>(folder_ / "card", "a patient's card");
}

Result<void> Wallet::make_card(const Identity& relay) {
  if (std::filesystem::exists(folder_ / "card")) {
    TRY(const roles::Card before, card());
    if (before.relay == relay) return {};
  }
  return write_durably(folder_ / "card", encode(roles::make_card(self_.ppub, self_.keys.signing, self_.sealing, relay, random_)),
                       IfExists::replace);
}

Result<Identity> Wallet::hospital(const std::string& name) const {
  const std::string wanted = trimmed_id(name);
  const auto found = chains_.hospital_named(wanted.substr(0, wanted.find('#')));
  if (found && (found->name.value == wanted || short_name(*found) == wanted)) return *found;
  std::string all;
  for (const Identity& one : chains_.hospitals()) all += (all.empty() ? "" : ", ") + one.name.value;
  return fail(Phrase::hospitals_there_are, {name, all});
}

Result<std::optional<roles::Party>> Wallet::find_party(const Identity& who) {
  if (auto known = step().get(roles::patient::correspondents, who)) return known;
  TRY(const auto account, chains_.sup().account(who));
  if (!account.value) return std::nullopt;
  return roles::Party{account.value->key, account.value->sealing_key, account.value->hospital};
}

Result<roles::Party> Wallet::party(const Identity& who) {
  TRY(auto found, find_party(who));
  if (!found) return fail(Phrase::no_account_on_sup, {caduceus::to_string(who)});
  return *std::move(found);
}

std::string short_name(const Identity& identity) {
  return identity.version == 1 ? identity.name.value : identity.name.value + "#" + std::to_string(identity.version);
}

std::string to_string(const RecordPlace& place) { return std::to_string(place.batch) + "." + std::to_string(place.index); }

Result<std::vector<RecordPlace>> parse_places(const Wallet& wallet, const Identity& hospital, const std::string& text) {
  TRY(const auto chosen, parse(wallet, text));
  std::vector<RecordPlace> places;
  for (const ChosenRecord& one : chosen) {
    if (!one.hospital.empty() && one.hospital != short_name(hospital) && one.hospital != hospital.name.value) {
      return wallet.fail(Phrase::place_elsewhere, {one.hospital + ":" + to_string(one.place), one.hospital, short_name(hospital)});
    }
    places.push_back(one.place);
  }
  return places;
}

std::string to_string(const roles::patient::RecordName& name) { return short_name(name.hospital) + ":" + to_string(name.place); }

Result<roles::patient::HeldRecord> find_record(const Wallet& wallet, const std::string& text) {
  TRY(const auto chosen, parse(wallet, text));
  if (chosen.size() != 1) return wallet.fail(Phrase::bad_place, {text});
  const ChosenRecord& wanted = chosen.front();
  const roles::WriteSet step = wallet.step();
  if (!wanted.hospital.empty()) {
    TRY(const Identity hospital, wallet.hospital(wanted.hospital));
    auto record = roles::patient::record_at(step, {hospital, wanted.place});
    if (!record) return wallet.refused(Phrase::no_bytes, record.error());
    return *std::move(record);
  }
  std::vector<roles::patient::HeldRecord> found;
  std::string names;
  for (roles::patient::HeldRecord& one : roles::patient::records_of(step)) {
    if (one.notice.place != wanted.place) continue;
    names += (names.empty() ? "" : ", ") + to_string(one.name());
    found.push_back(std::move(one));
  }
  if (found.empty()) return wallet.refused(Phrase::no_bytes, Reject::record_unknown);
  if (found.size() > 1) return wallet.fail(Phrase::several_places, {to_string(wanted.place), names});
  return std::move(found.front());
}

}  // namespace caduceus
