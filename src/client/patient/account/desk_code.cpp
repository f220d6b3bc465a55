#include "client/patient/account/desk_code.h"

#include "client/patient/records/hospital_linking.h"
#include "client/patient/session/devices.h"
#include "client/patient/sync/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/crypto/primitives/aead.h"

namespace caduceus {
namespace {

using KnownPreview = std::optional<roles::CodePreview>;  // none: the hospital has no entry for the code

// Before the hand-over a code does not pin the hospital's certificate. Only the hospital can encrypt under its key.
Result<KnownPreview> fetch_preview(const StartInvitation& invitation) {
  constexpr std::chrono::seconds wait{10};
  if (invitation.newcomer.role != Role::patient) return failure("this invitation is for a doctor: use it with caduceus doctor start"_t);
  const SecretKey key = roles::desk_code_key(invitation.secret);
  TRY(Client client, Client::connect({.address = invitation.records.value, .self = std::nullopt, .server = Anybody{}}, wait));
  TRY(const Bytes bytes, client.call(roles::newcomer_frame(roles::AskCodePreview{roles::desk_code_locator(key)}).expose(), wait));
  const auto answer = decode<roles::NewcomerAnswer>(bytes);
  const auto* const refusal = answer ? std::get_if<Refusal>(&*answer) : nullptr;
  if (refusal != nullptr && refusal->reason.value == name(Reject::hospital_busy)) return tl::unexpected(Failure::of(*refusal));
  const auto* const encrypted = answer ? std::get_if<roles::EncryptedPreview>(&*answer) : nullptr;
  if (encrypted == nullptr) return std::nullopt;
  const auto plain = caduceus::open(key, {}, encrypted->bytes.value);
  auto preview = plain ? decode<roles::CodePreview>(plain->expose()) : reject(plain.error());
  if (!preview) return failure("the invitation"_t, preview.error());
  return KnownPreview(*std::move(preview));
}

InvitationPreview shown_preview(const Identity& hospital, const KnownPreview& known, Language language) {
  const roles::CodePreview preview = known.value_or(roles::CodePreview{});
  InvitationPreview shown;
  shown.state = "unknown";
  if (known) shown.state = preview.state;
  shown.hospital = short_name(hospital);
  shown.hospital_name = preview.hospital.name.empty() ? shown.hospital : one_line(preview.hospital.name.in(language));
  shown.telephone = one_line(preview.hospital.telephone.value);
  if (preview.name) {
    shown.name = one_line(preview.name->known_as.value);
    shown.born = one_line(preview.name->born.value);
  }
  shown.waits = known && known->waits();
  shown.returning = preview.is_returning;
  if (preview.appointment) shown.representative = representative_output(*preview.appointment, hospital);
  return shown;
}

enum class CodeMatch : std::uint8_t { same, unsure, other };

// Compares whom a code is for, or who has used it, with the wallet's patient.
CodeMatch match_code(const Wallet& wallet, const StartInvitation& invitation, const KnownPreview& preview) {
  if (!preview) return CodeMatch::same;  // it only links
  if (preview->user == roles::desk_code_user(roles::desk_code_key(invitation.secret), wallet.self().identity())) return CodeMatch::same;
  if (preview->state != roles::CodeState::unused) return CodeMatch::unsure;
  const auto names = registered_names(wallet.step());
  if (preview->name && !names.empty()) {
    const auto agrees = [&](const roles::PatientName& own) { return roles::is_same_person(own, *preview->name); };
    return std::ranges::any_of(names, agrees) ? CodeMatch::same : CodeMatch::other;
  }
  return preview->name || preview->is_returning ? CodeMatch::unsure : CodeMatch::same;
}

Result<KnownPreview> preview_in_wallet(Wallet& wallet, const StartInvitation& invitation) {
  if (invitation.net != wallet.net())
    return failure("this code is from a hospital in another network, and cannot be added to these records"_t);
  return fetch_preview(invitation);
}

std::string person_in_words(const Wallet& wallet, const std::optional<roles::PatientName>& person) {
  if (!person) return wallet.say("no name is registered"_t);
  const std::string known_as = one_line(person->known_as.value);
  return person->born.value.empty() ? known_as : wallet.say("{0}, born {1}"_t, {known_as, one_line(person->born.value)});
}

std::string both_people_in_words(const Wallet& wallet, const KnownPreview& preview) {
  const auto names = registered_names(wallet.step());
  return wallet.say("The code is for: {0}. These records are of: {1}."_t,
                    {person_in_words(wallet, preview ? preview->name : std::nullopt),
                     person_in_words(wallet, names.empty() ? std::nullopt : std::optional(names.front()))});
}

Reject refusal_of_spent(roles::CodeState state) { return state == roles::CodeState::used ? Reject::token_used : Reject::token_expired; }

struct DeskCodeInput {
  std::string invitation;

  void declare(const Command& command) {
    command.add_option("--invitation,invitation", invitation, "The invitation from your hospital, as text, a link or a file"_t).required();
  }
};

struct CheckedDeskCode {
  InvitationPreview code;
  OneOf<"same", "unsure", "other"> match;  // of a used code: "same" if this wallet has used it
  CADUCEUS_KEYS(CheckedDeskCode, code, match);
};

Result<Reported<CheckedDeskCode>> run_check_code(Wallet& wallet, const DeskCodeInput& input) {
  TRY(const StartInvitation invitation, find_invitation(input.invitation));
  TRY(const KnownPreview preview, preview_in_wallet(wallet, invitation));
  Reported report(CheckedDeskCode{shown_preview(invitation.hospital, preview, wallet.language()), match_code(wallet, invitation, preview)});
  const InvitationPreview& code = report.output.code;
  const bool is_spent = preview && preview->state != roles::CodeState::unused;
  report.say(wallet.say("hospital"_t), code.hospital_name);
  report.say(is_spent ? in_words(wallet.language(), refusal_of_spent(preview->state)) : both_people_in_words(wallet, preview));
  if (code.representative) report.say(in_words(wallet.language(), *code.representative));
  return report;
}

struct UseDeskCodeInput : DeskCodeInput {
  bool is_confirmed = false;

  void declare(const Command& command) {
    DeskCodeInput::declare(command);
    command.add_flag("--yes", is_confirmed,
                     "Confirm that the code and the wallet are the same person's, although the names do not show it"_t);
  }
};

struct UsedDeskCode {
  std::string hospital;
  bool first = false;  // keys were agreed on just now
  CADUCEUS_KEYS(UsedDeskCode, hospital, first);
};

Result<Reported<UsedDeskCode>> run_use_code(Wallet& wallet, const UseDeskCodeInput& input) {
  TRY(const StartInvitation invitation, find_invitation(input.invitation));
  TRY_VOID(present_desk_code(wallet, invitation, input.is_confirmed));
  TRY(const Visited visited, visit_hospital(wallet, invitation.hospital));
  Reported report(UsedDeskCode{short_name(invitation.hospital), visited.is_first});
  const auto synced = sync(wallet, {.asks_all = true});
  report.troubles = synced ? synced->troubles : std::vector{synced.error()};
  report.say(wallet.say("You are linked to {0}."_t, {wallet.display_name(invitation.hospital)}));
  return report;
}

}  // namespace

Result<Reported<InvitationPreview>> peek_invitation(std::string_view text, const Speaker& speaker) {
  const auto invitation = read_invitation(text);
  if (!invitation) return failure("the invitation"_t, invitation.error());
  TRY(const KnownPreview preview, fetch_preview(*invitation));
  return Reported(shown_preview(invitation->hospital, preview, speaker.language()));
}

Result<void> check_unspent(const StartInvitation& invitation) {
  const KnownPreview preview = fetch_preview(invitation).value_or(std::nullopt);
  if (preview && preview->waits()) return failure("the invitation"_t, Reject::order_pending);
  if (!preview || preview->state == roles::CodeState::unused) return {};
  return failure("the invitation"_t, refusal_of_spent(preview->state));
}

Result<void> present_desk_code(Wallet& wallet, const StartInvitation& invitation, bool is_confirmed) {
  TRY(const KnownPreview preview, preview_in_wallet(wallet, invitation));
  wallet.chains().look_for_epochs(invitation.hospital.name.value);
  if (!preview) return {};
  if (!is_confirmed && preview->state == roles::CodeState::unused && match_code(wallet, invitation, preview) != CodeMatch::same) {
    return failure("{0} If both are the same person, run caduceus patient use-code with --yes. Another person needs their own --dir."_t,
                   {both_people_in_words(wallet, preview)});
  }
  // Another device may have the agreement, and then nothing has to be replaced. The next sync reports a failure.
  std::vector<Message> ignored;
  static_cast<void>(replicate(wallet, ignored));
  const auto agreement = wallet.step().get(roles::patient::visits, invitation.hospital);
  const auto hello = agreement ? std::optional(agreement->hello()) : std::nullopt;
  const auto used = wallet.hospitals().ask(invitation.hospital, roles::UseDeskCode{roles::desk_code_key(invitation.secret), hello});
  if (used) return {};
  if (!used.error().has_cause(Reject::name_replaced)) return tl::unexpected(used.error());
  return failure(
      "these keys were replaced, and somebody else may have them. The code still works, and gives you new keys: use it in an empty app, or with caduceus patient start and a new --dir"_t);
}

void add_desk_codes(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "check-code", "Show whom a front desk's code is for, without using it"_t,
                            "patient check-code invitation.txt --dir pat-a", run_check_code));
  table.push_back(operation(Effect::writes, "use-code",
                            "Use a front desk's code to link to its hospital, or to get your records there back"_t,
                            "patient use-code invitation.txt --dir pat-a", run_use_code));
}

}  // namespace caduceus
