// Sends requests to nodes and waits for their answers: to any one of several nodes, or to a hospital's records port.
#pragma once

#include <set>
#include <utility>

#include "client/network/network_file.h"
#include "client/network/silent_hosts.h"
#include "core/roles/messages/envelopes.h"
#include "host/net/client.h"
#include "host/net/tls_transport.h"
#include "host/runtime/channel.h"

namespace caduceus {

// Returns where a node listens now, after a connection to it has failed.
using Relocate = std::function<std::string(const PeerAddress& failed)>;

// One client of several nodes: the first one is asked, and when it does not answer the next, which is the first from then on.
class NodeClient {
 public:
  // One node or more (CHECK). Nothing is connected yet. An answer has at most so many bytes.
  NodeClient(TlsCredentials self, std::vector<PeerAddress> nodes, std::size_t answer_limit);

  // Requests and answers have numbers that go together. Each node is waited for so long. Failure: what each of them did instead.
  template <class Answer, class Request>
  [[nodiscard]] Result<Answer> ask(Request request, std::chrono::milliseconds patience) {
    request.number = ++number_;
    std::optional<Answer> answer;
    TRY_VOID(exchange(frame_of(Channel::request, request), patience, [&](ByteView bytes) {
      auto decoded = decode<Answer>(bytes);
      if (!decoded || decoded->number != request.number) return false;
      answer = *std::move(decoded);
      return true;
    }));
    return *std::move(answer);
  }

  // The answers to several requests, in their order. They are under way at once; what a node does not answer that way (its queue for a client
  // has a bound) within `quiet` is asked again alone. Failure as ask().
  template <class Answer, class Request>
  [[nodiscard]] Result<std::vector<Answer>> ask_all(std::vector<Request> requests, std::chrono::milliseconds patience,
                                                    std::chrono::seconds quiet = std::chrono::seconds(5)) {
    std::vector<std::optional<Answer>> found(requests.size());
    std::vector<Frame> frames;
    const std::uint64_t first = number_ + 1;
    for (Request& request : requests) {
      request.number = ++number_;
      frames.push_back(frame_of(Channel::request, request));
    }
    if (frames.size() > 1) {
      pipeline(frames, quiet, [&](ByteView bytes) {
        auto decoded = decode<Answer>(bytes);
        if (!decoded || decoded->number < first || decoded->number > number_) return false;
        std::optional<Answer>& place = found[decoded->number - first];
        if (place) return false;
        place = *std::move(decoded);
        return true;
      });
    }
    std::vector<Answer> answers;
    for (std::size_t i = 0; i < found.size(); ++i) {
      if (!found[i]) {
        TRY(found[i], ask<Answer>(std::move(requests[i]), patience));
      }
      answers.push_back(*std::move(found[i]));
    }
    return answers;
  }

  // Begins to connect to the first one, and does not wait. The next request reports a failure.
  void connect_ahead();
  // Does nothing if it is connected already.
  [[nodiscard]] Result<void> connect_to_first();
  // The address of the first one: of whoever answered last.
  [[nodiscard]] const std::string& asked() const { return nodes_.front().address; }
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  // Makes the next node the first one.
  void move_on();
  // Makes this node the first one, if it is among them.
  void prefer(const Identity& node);
  // Ends every later wait once this returns true, as ClientOptions::is_abandoned does.
  void abandon_when(std::function<bool()> is_abandoned) { is_abandoned_ = std::move(is_abandoned); }
  void relocate_by(Relocate relocate) { relocate_ = std::move(relocate); }

 private:
  friend class RecordsClient;  // which uses several connections at once
  using Take = std::function<bool(ByteView answer)>;
  Result<void> exchange(const Frame& request, std::chrono::milliseconds patience, const Take& take);
  [[nodiscard]] ClientOptions options_for_first() const;
  // Returns the outcome of an attempt to connect to the first node, or of a second attempt if that node has moved.
  [[nodiscard]] Result<Client> or_relocated(Result<Client> attempt);
  // Of the first node, until all answers are there or none comes for a while.
  void pipeline(const std::vector<Frame>& requests, std::chrono::seconds quiet, const Take& take);
  Result<void> exchange_with_first(const Frame& request, std::chrono::milliseconds patience, const Take& take);

  TlsCredentials self_;
  std::vector<PeerAddress> nodes_;
  std::size_t answer_limit_;
  std::optional<Client> client_;  // of the first node
  Client::Pending pending_;  // the same, while connect_ahead() makes it
  std::uint64_t number_ = 0;
  std::function<bool()> is_abandoned_;
  Relocate relocate_;
};

// Sends hospitals the requests of core/roles/messages/request_list.h, for a doctor's or a patient's command: at each one's records
// port, over mutual TLS.
class RecordsClient {
 public:
  // AddressOf returns where a hospital's records port listens.
  using AddressOf = std::function<Result<std::string>(const Identity& hospital)>;
  RecordsClient(AddressOf address_of, TlsCredentials self, Relocate relocate = {})
      : address_of_(std::move(address_of)), relocate_(std::move(relocate)), self_(std::move(self)) {}
  RecordsClient(const Network& network, TlsCredentials self)
      : RecordsClient([network](const Identity& hospital) { return network.records_of(hospital); }, std::move(self)) {}

  // Returns the answer that the request's row names. Failure: no node of the hospital answers, it refuses, or it answers something else.
  template <roles::IsRequest Request>
  [[nodiscard]] Result<roles::AnswerTo<Request>> ask(const Identity& hospital, const Request& request) {
    return answer_to<Request>(hospital, exchange(hospital, request));
  }
  // Does the same, but returns a refusal, for a caller who has to act on it.
  template <roles::IsRequest Request>
  [[nodiscard]] Result<std::variant<roles::AnswerTo<Request>, Refusal>> try_ask(const Identity& hospital, const Request& request) {
    TRY(roles::RecordResponse response, exchange(hospital, request));
    if (auto* const refusal = std::get_if<Refusal>(&response)) return std::move(*refusal);
    TRY(auto answer, answer_to<Request>(hospital, std::move(response)));
    return answer;
  }
  // Returns whatever the hospital answers, once its indexes are up to date. A request goes out a second time if the connection breaks,
  // so a hospital may get each one twice. Failure: no node of the hospital answers.
  [[nodiscard]] Result<roles::RecordResponse> exchange(const Identity& hospital, const roles::RecordRequest& request);
  // Takes the answer out of what exchange() has returned for such a request. Failure: as ask().
  template <roles::IsRequest Request>
  [[nodiscard]] static Result<roles::AnswerTo<Request>> answer_to(const Identity& hospital, Result<roles::RecordResponse> response) {
    if (!response) return tl::unexpected(std::move(response).error());
    if (std::holds_alternative<Refusal>(*response)) return unexpected(hospital, *response);
    auto answer = roles::answer_to<Request>(*std::move(response));
    if (!answer) return unexpected(hospital, roles::Done{});
    return *std::move(answer);
  }

  // Does exchange() with requests of one type, which are under way together.
  [[nodiscard]] Result<std::vector<roles::RecordResponse>> exchange_all(const Identity& hospital,
                                                                        std::vector<roles::RecordRequest> requests);

  // Does NodeClient::connect_ahead().
  void connect_ahead(const Identity& hospital) {
    if (const auto client = client_of(hospital)) (*client)->connect_ahead();
  }

  struct Call {
    Identity hospital;
    roles::RecordRequest request;
    Result<roles::RecordResponse> response{};
    bool is_done = false;

    // REQUIRES: the request is one of these. Failure: as ask().
    template <roles::IsRequest Request>
    [[nodiscard]] Result<roles::AnswerTo<Request>> result() const {
      return answer_to<Request>(hospital, response);
    }
    // Returns null after a failure, a refusal or another answer.
    template <class T>
    [[nodiscard]] const T* answer() const {
      return response ? std::get_if<T>(&*response) : nullptr;
    }
  };
  // Does exchange() with many hospitals, in as many round trips as with one. REQUIRES: the requests are answered quickly, and
  // are safe to repeat. Calls that are done are left as they are. A brief exchange gives each step two seconds.
  enum class Patience : std::uint8_t { full, brief };
  void exchange_each(std::span<Call> calls, Patience patience = Patience::full);

  // Every exchange updates this.
  [[nodiscard]] SilentHosts& silent() { return silent_; }
  // While one exists, requests to a silent hospital fail at once. It is for work that is repeated later, and never for an emergency.
  class Sparing {
   public:
    explicit Sparing(RecordsClient& client) : client_(client), before_(std::exchange(client.is_sparing_, true)) {}
    Sparing(const Sparing&) = delete;
    Sparing& operator=(const Sparing&) = delete;
    ~Sparing() { client_.is_sparing_ = before_; }

   private:
    RecordsClient& client_;
    bool before_;
  };
  [[nodiscard]] Result<void> check_not_spared(const Identity& hospital) const;

  // Sends the protocol probe once. Failure: no answer in time, or another answer.
  [[nodiscard]] Result<roles::ProtocolNumber> probe(const Identity& hospital, std::chrono::milliseconds patience);
  // Connects, unless is_reached(). Every exchange begins with this. Failure: no node of the hospital answers.
  [[nodiscard]] Result<void> reach(const Identity& hospital);
  // Tries reach() with several hospitals, in as many round trips as with one. is_reached() then says which have answered.
  void reach_each(std::span<const Identity> hospitals);
  // Says, without asking, whether the hospital was connected to, and has not failed to answer since.
  [[nodiscard]] bool is_reached(const Identity& hospital) const { return reached_.contains(hospital); }

  // Tells a hospital, once, that only this client's TLS key speaks for the member (docs/protocol.md R28). A hospital that
  // cannot be reached is told the next time.
  void bind_key(const Identity& hospital, const G1& ppub, const SigningKey& member, Rng& rng);
  // Returns that request for exchange_each(), unless the hospital has been told.
  [[nodiscard]] std::optional<roles::BindKey> key_binding(const Identity& hospital, const G1& ppub, const SigningKey& member,
                                                          Rng& rng) const;

  // Makes a failure of a response that is not the wanted one: the hospital refused, or answered something else.
  [[nodiscard]] static tl::unexpected<Failure> unexpected(const Identity& hospital, const roles::RecordResponse& response);

  // Returns the connection, for requests that must not go out twice. The caller does reach() before it sends one.
  // Failure: nobody says where the hospital is.
  [[nodiscard]] Result<NodeClient*> client_of(const Identity& hospital);

 private:
  // Notes that an attempt has brought no answer, and returns the failure.
  [[nodiscard]] tl::unexpected<Failure> unanswered(const Identity& hospital, Time began, const Failure& why);
  // Sends one frame of exchange(), and a second time if the connection breaks.
  [[nodiscard]] Result<roles::RecordResponse> send(const Identity& hospital, roles::RecordRequest request);
  // Connects for the calls that are not done. Those whose hospital cannot be reached are done afterwards.
  void connect_for(std::span<Call> calls, std::chrono::seconds wait);
  // Sends those calls once that are not done.
  void try_each(std::span<Call> calls, std::chrono::seconds wait);
  // Makes the call by itself.
  void finish(Call& call, Patience patience);

  AddressOf address_of_;
  Relocate relocate_;
  TlsCredentials self_;
  std::map<Identity, NodeClient> hospitals_;  // connected when they are first asked
  std::set<Identity> reached_;
  std::set<Identity> bound_;  // that know the member's key
  SilentHosts silent_;
  bool is_sparing_ = false;
};

}  // namespace caduceus
