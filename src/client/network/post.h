// Carries a wallet's or an agent's messages to and from mailbox hosts, and round those that are unavailable (docs/protocol.md,
// "Fallback and repeats"). A host is unavailable if it is silent or asks for a later attempt. Any other refusal stands.
#pragma once

#include "client/network/chain_reader.h"
#include "client/network/node_client.h"
#include "core/roles/outbox.h"

namespace caduceus {

struct PostedMail {
  std::map<Identity, Failure> failures{};   // by host, for messages that nobody has taken
  std::map<Identity, Identity> diverted{};  // recipients whose messages only a fallback has, with their own hosts
  std::map<Identity, Reject> unreachable{};  // patients who have replaced their keys, or have none; messages to them are dropped
};

struct CollectedMail {
  Identity host{};  // the first that has answered
  std::optional<Failure> outage{};  // why the owner's own host gave no mail
  bool has_more = false;
  bool has_loss = false;  // the owner's host has named a new lost period
};

// Says when fallbacks are polled although the owner's host answers.
enum class Polling : std::uint8_t { never, when_due, now };

class Post {
 public:
  // REQUIRES: what it refers to outlives the Post.
  struct Owner {
    ChainReader& chains;
    RecordsClient& hospitals;
    Rng& random;
    roles::Outbox outbox;
    std::function<roles::WriteSet()> step;
    std::function<Result<void>(const roles::WriteSet&)> commit;
    std::function<bool(std::uint64_t number)> is_request{};  // its recipient is to be notified
    bool shares_mailbox = false;  // with other devices, which learn of a discarded message only through the owner's host
  };
  // Stores the effects of a page. Only pages of the owner's host may be empty.
  using Take = std::function<Result<void>(const roles::MailList& page, bool will_discard)>;

  explicit Post(Owner owner) : owner_(std::move(owner)) {}

  // Sends the waiting messages, or `only` those for one host. Errors: the disk fails.
  [[nodiscard]] Result<PostedMail> send(const Identity* only = nullptr);
  // Reads so many pages at `home`, and one at each fallback. A poll also looks after the messages that hosts have taken.
  // Errors: `home` refuses, no host answers, or `take` fails.
  [[nodiscard]] Result<CollectedMail> collect(const Identity& home, const Take& take, Polling polling, std::uint64_t pages = UINT64_MAX);
  // Says whether the last mail came from a fallback, which may not know that the owner is shut out.
  [[nodiscard]] bool is_diverted() const { return answering_ && answering_ != owner_.chains.home(); }

 private:
  [[nodiscard]] Result<roles::RecordResponse> deposit(std::uint64_t number, const roles::OutgoingLetter& letter);
  // Says whether a response shows its host to be unavailable.
  [[nodiscard]] bool notes_outage(const Identity& host, const Result<roles::RecordResponse>& response);
  [[nodiscard]] Result<void> copy_to_fallbacks(const Identity& host);
  [[nodiscard]] Result<void> divert(const Identity& host, const Failure& why, PostedMail& posted);
  // Returns whether the host has answered.
  [[nodiscard]] Result<bool> read_home(const Take& take, std::uint64_t pages, CollectedMail& mail);
  [[nodiscard]] Result<void> read_fallback(const RecordsClient::Call& call, const Take& take, bool will_discard);
  [[nodiscard]] std::vector<RecordsClient::Call> poll_calls(const Identity& home, bool will_discard);
  [[nodiscard]] std::vector<RecordsClient::Call> upkeep_calls(const Identity& home) const;
  void note_answering(const Identity& host);
  // Returns whether `home` has named a new lost period.
  [[nodiscard]] Result<bool> take_upkeep(const Identity& home, std::span<const RecordsClient::Call> calls);

  Owner owner_;
  Time polled_;
  std::optional<Identity> answering_;  // CollectedMail::host of the last round
  bool expects_copies_ = false;  // the last round met an outage, or left pages at a fallback
  bool is_cut_off_ = false;      // nobody answered the last round
};

}  // namespace caduceus
