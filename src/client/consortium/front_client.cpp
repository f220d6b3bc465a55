#include "client/consortium/front_client.h"

#include "client/consortium/member.h"
#include "core/crypto/index_key.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds front_patience{30};

}  // namespace

Result<roles::NewcomerAnswer> FrontClient::call(const roles::NewcomerRequest& request) {
  TRY(const Bytes bytes, client_.call(roles::newcomer_frame(request).expose(), front_patience));
  auto answer = decode<roles::NewcomerAnswer>(bytes);
  if (!answer) return failure("{0}: {1}", {to_string(front_), Failure::of(answer.error())});
  return *std::move(answer);
}

tl::unexpected<Failure> FrontClient::unexpected(const roles::NewcomerAnswer& answer) const {
  if (const auto* const refusal = std::get_if<Refusal>(&answer))
    return failure("{0} refused: {1}", {to_string(front_), Failure::of(*refusal)});
  return failure("{0} answered what was not asked: is this its newest program?", {to_string(front_)});
}

Result<roles::IssuingNetwork> FrontClient::network() {
  TRY(roles::NewcomerAnswer answer, call(roles::AskIssuers{}));
  if (auto* const network = std::get_if<roles::IssuingNetwork>(&answer)) return std::move(*network);
  return unexpected(answer);
}

Result<threshold::MemberKeys> FrontClient::keys(const SecretKey& token, const roles::IssuingNetwork& network,
                                                const PendingRegistration& pending) {
  const Identity& self = pending.request.identity;
  roles::Newcomer newcomer(network, pending, self.role == Role::patient ? med_account(network.net, self) : front_);
  while (true) {
    TRY(const roles::NewcomerAnswer answer, call(newcomer.request(token)));
    const auto* const refusal = std::get_if<Refusal>(&answer);
    if (refusal != nullptr && refusal->reason.value == name(Reject::admission_waits)) {
      return failure(
          "{0} waits for the word of the members. Read this fingerprint out to their operators: {1}\nEach of them says yes by: caduceus hospital admit --hospital {0} --fingerprint \"{1}\"\nThen give this command again",
          {self.name.value, admission_fingerprint(newcomer.admission().seal())});
    }
    const auto* const issued = std::get_if<roles::IssuedParts>(&answer);
    if (issued == nullptr) return unexpected(answer);
    auto taken = newcomer.take(*issued);
    if (!taken)
      return failure("{0} passed on wrong keys, which were not taken: tell its operator. {1}",
                     {to_string(front_), Failure::of(taken.error())});
    if (*taken) return **std::move(taken);
  }
}

std::string admission_fingerprint(const Bytes32& seal) { return in_groups(to_hex(ByteView(seal).first(16))); }

}  // namespace caduceus
