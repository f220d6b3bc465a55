#include "host/hospital/record_server.h"

#include <iostream>

#include "core/base/check.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/patients/retirement_alarms.h"
#include "core/roles/hospital/patients/succession_limits.h"
#include "core/roles/hospital/records/feeds.h"
#include "host/hospital/records/renewals.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds caller_ban_time{60};

// A service's on() either answers the call, now or later, or returns why it is refused.
template <class Service, class Request>
concept Serves = requires(Service& service, const RecordCall& call, Request request) { service.on(call, std::move(request)); };

// Returns the place of the one service that has an on() for a request, or else their number.
template <class Request, class... Services>
consteval std::size_t place_of_service(std::tuple<Services&...>* /*all*/) {
  constexpr std::array<bool, sizeof...(Services)> is_able{Serves<Services, Request>...};
  static_assert(std::ranges::count(is_able, true) <= 1);
  return static_cast<std::size_t>(std::ranges::find(is_able, true) - is_able.begin());
}

}  // namespace

auto RecordServer::services() {
  return std::tie(keys_, excerpt_source_, excerpt_writer_, excerpt_answers_, excerpt_succession_, letters_, notifications_, directories_,
                  front_, renewals_, endpoints_, streams_, deliveries_, history_, pages_, erasures_, submissions_, intake_, visits_,
                  front_desk_, new_keys_, successors_, backups_, admin_, disputes_, answers_, earlier_readers_, catalogues_, consents_,
                  links_, backings_, slots_, comparisons_, calls_, lookups_, readmissions_, standings_, orders_, progress_, files_,
                  checkpoints_, handovers_);
}

template <class Request>
Checked<void> RecordServer::dispatch(const RecordCall& call, Request request) {
  using Services = decltype(services());
  constexpr std::size_t place = place_of_service<Request>(static_cast<Services*>(nullptr));
  static_assert(place == std::tuple_size_v<Services> || !roles::row_of<Request>->waits_for(roles::wait_for::named_outage_to_write),
                "Only a plain handler's step shows whether the request writes.");
  if constexpr (std::same_as<Request, roles::IntakePart>) {
    return take_part(call, request);
  } else if constexpr (place == std::tuple_size_v<Services>) {
    return context_->serve_plainly(call, request);
  } else if constexpr (std::is_void_v<decltype(std::get<place>(services()).on(call, std::move(request)))>) {
    std::get<place>(services()).on(call, std::move(request));
    return {};
  } else {
    return std::get<place>(services()).on(call, std::move(request));
  }
}

// A request that a worker has decoded.
struct RecordServer::Decoded {
  virtual ~Decoded() = default;
  [[nodiscard]] virtual Checked<void> serve(RecordServer& server, const RecordCall& call) = 0;
};

template <class Request>
struct RecordServer::DecodedAs final : Decoded {
  Request request;

  static Checked<Decoded*> of(const roles::RecordRequest& encoded) {
    TRY(Request request, encoded.as<Request>());
    return new DecodedAs(std::move(request));
  }
  explicit DecodedAs(Request one) : request(std::move(one)) {}
  Checked<void> serve(RecordServer& server, const RecordCall& call) override { return server.dispatch(call, std::move(request)); }
};

Result<std::unique_ptr<RecordServer>> RecordServer::open(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys,
                                                         std::vector<Identity> hospitals, store::Store& store, store::BlobStore& blobs,
                                                         ChainAccess& chains, const Options& options) {
  TRY(auto context, RecordContext::open(runtime, genesis, std::move(keys), store, blobs, chains));
  context->check_accounts_by(options.is_current_account);
  context->use_folder(options.checkpoint.parent_path());
  if (options.journal != nullptr) context->use_journal(*options.journal);
  return std::unique_ptr<RecordServer>(new RecordServer(std::move(context), std::move(hospitals), options));
}

RecordServer::RecordServer(std::unique_ptr<RecordContext> context, std::vector<Identity> hospitals, const Options& options)
    : hospitals_(std::move(hospitals)),
      context_(std::move(context)),
      questions_([this](std::function<void()> next) { context_->after({}, std::move(next)); }),
      notifications_(*context_, options.notifications),
      directories_(*context_, endings_, options.licence_ends),
      shares_(*context_, options.shares),
      excerpt_writer_(*context_, analyses_, endings_, excerpt_copies_, excerpt_source_,
                      std::min(options.publish_every, ExcerptWriter::longest_gathering)),
      deliveries_(*context_, letters_, options.hold_days),
      signers_(*context_, options.enrol_signer),
      publisher_(*context_, options.publish_every),
      scrub_(*context_, options.scrub),
      successors_(*context_, options.successors),
      backups_(*context_, endings_, options.elsewhere, options.backups),
      progress_(*context_, options.on_loss),
      files_(*context_, options.mirrored),
      checkpoints_(*context_, files_, options.checkpoint, options.on_checkpoint) {}

RecordServer::~RecordServer() { context_->stop(); }

TransportLimits RecordServer::limits() {
  TransportLimits limits;
  limits.peer_frame = roles::most_record_response;
  limits.client_frame = roles::most_record_request;
  limits.client_queue = 2 * roles::most_record_response;
  limits.clients = 1024;
  limits.client_connections = 8;  // a hospital's newcomers may share an address
  return limits;
}

void RecordServer::start(Transport& transport) {
  transport_ = &transport;
  context_->start(transport);
  level_.start();
  directories_.start();
  new_keys_.start();
  endings_.start();
  progress_.start();
  files_.start();
  front_desk_.start();
  standings_.start();
  orders_.start();
  admin_.start();
  admin_.watch_outcomes();
  disputes_.start();
  erasures_.watch_erasures();
  letters_.start();
  notifications_.start();
  deliveries_.start();
  answers_.start();
  catalogues_.start();
  links_.start();
  excerpt_copies_.start();
  excerpt_writer_.start();
  excerpt_succession_.start();
  slots_.watch();
  calls_.watch();
  mover_.start();
  scrub_.start();
  publisher_.start();
  shares_.start();
}

void RecordServer::meet(const Members& members) {
  caduceus::meet(*transport_, hospitals_, members, &SeatAddresses::records);
  endpoints_.redirect_peers();  // both chains have met the members before
  for (const Seat& seat : members.committees.newest().seats) {
    const SeatAddresses* addresses = members.committees.addresses_of(seat.hospital);
    if (addresses != nullptr && seat.hospital != context_->self()) backups_.name_also(addresses->records.value);
  }
}

RecordServer::Figures RecordServer::figures() {
  const auto held = context_->shares();
  return {.status = admin_.status(),
          .answers = context_->answer_counts(),
          .callers = callers_.size(),
          .backup_bytes = context_->step().get(roles::sealed_backup_bytes, Byte{0}).value_or(0),
          .backup_limit = backups_.limits().bytes,
          .is_current = context_->is_sup_current() && endings_.are_applied(),
          .has_room = context_->has_room() && !context_->is_journal_full(),
          .lacks_share = !held && held.error() == Reject::share_missing,
          .retirement_alarms = roles::retirement_alarms(context_->step(), context_->now()),
          .feeds = roles::all_feeds(context_->step()).items,
          .notifications = notifications_.health(),
          .journal = context_->journal().status()};
}

bool RecordServer::admits(const Caller& caller) const { return caller ? std::holds_alternative<Identity>(*caller) : backups_.has_place(); }

void RecordServer::on_up(PeerId peer, const Caller& who) {
  if (!who) return backups_.connected(peer);
  const auto* const identity = std::get_if<Identity>(&*who);
  if (identity == nullptr) return;
  callers_.insert_or_assign(peer, std::make_shared<ConnectedCaller>(ConnectedCaller{*identity, transport_->key_of(peer)}));
  if (peer.value() <= hospitals_.size()) {
    letters_.connected(peer);
    directories_.connected(peer);
    new_keys_.connected(*identity, peer);
    excerpt_copies_.connected(*identity, peer);
  }
  context_->connected(*identity, peer);
  questions_.connected(peer);
}

void RecordServer::on_down(PeerId peer) {
  const auto caller = callers_.find(peer);
  if (caller == callers_.end()) return backups_.disconnected(peer);
  questions_.disconnected(peer);
  context_->disconnected(caller->second->identity, peer);
  if (peer.value() <= hospitals_.size()) {
    letters_.disconnected(peer);
    directories_.disconnected(peer);
    new_keys_.disconnected(caller->second->identity);
    excerpt_copies_.disconnected(caller->second->identity);
  }
  callers_.erase(caller);
}

void RecordServer::on_trouble(const std::string& what) { std::clog << "records: " << what << '\n'; }

void RecordServer::ban(PeerId peer, const std::string& why) {
  on_trouble(std::to_string(peer.value()) + ": " + why);
  transport_->ban(peer, caller_ban_time);
}

void RecordServer::on_frame(PeerId from, Bytes frame) {
  const auto caller = callers_.find(from);
  // Newcomers have their places among those who ask for backups.
  if (caller == callers_.end() && EnrolmentFront::takes(frame)) return front_.on_frame(from, std::move(frame));
  if (caller == callers_.end()) return backups_.on_frame(from, std::move(frame));
  if (frame.empty()) return;
  const auto channel = static_cast<Channel>(frame.front());
  if (channel == Channel::request) return ask(from, caller->second, std::move(frame));
  if (channel == Channel::answer && from.value() <= hospitals_.size()) return hear(from, frame);
  ban(from, "a frame of no channel that is served here");
}

Checked<std::shared_ptr<RecordServer::Decoded>> RecordServer::decode_for(const Identity& caller,
                                                                         const roles::RecordRequest& request) const {
  using Decoder = std::pair<const roles::RequestRow*, Checked<Decoded*> (*)(const roles::RecordRequest&)>;
#define CADUCEUS_DECODER(Request, ...) Decoder{roles::row_of<roles::Request>, &DecodedAs<roles::Request>::of},
  static constexpr std::array decoders{CADUCEUS_REQUESTS(CADUCEUS_DECODER)};
#undef CADUCEUS_DECODER
  if (request.row() == nullptr) return reject(Reject::unknown_value);
  if (!roles::is_for_kind_of(*request.row(), caller, context_->self())) return reject(Reject::caller_other);
  TRY(Decoded* const decoded, std::ranges::find(decoders, request.row(), &Decoder::first)->second(request));
  return std::shared_ptr<Decoded>(decoded);
}

void RecordServer::ask(PeerId from, const Connected& caller, Bytes frame) {
  struct Arrived {
    std::uint64_t number = 0;  // is known even if the request does not decode
    Checked<roles::NumberedRequest> frame;
    Checked<std::shared_ptr<Decoded>> decoded;
  };
  const std::size_t size = context_->received(caller->identity, frame.size());
  const auto take = [this, from, caller, size](const Arrived& one, bool is_there) {
    if (is_there && (transport_->is_outdated(from) || (!one.frame && one.frame.error() == Reject::program_outdated)))
      return context_->refuse({from, caller->identity, one.number, size, {}, nullptr, caller}, Reject::program_outdated);
    const roles::RequestRow* const row = one.frame ? one.frame->request.row() : nullptr;
    // What an envelope holds may be a later release's, so it is only refused.
    const bool is_garbage = !one.decoded && one.decoded.error() != Reject::caller_other &&
                            (!one.frame || (row != nullptr && row->envelope == roles::RequestEnvelope::none));
    if (!is_there || is_garbage) context_->drop(caller->identity, size);
    if (!is_there) return;
    if (is_garbage) return ban(from, std::string(explain(one.decoded.error())));
    RecordCall call{from, caller->identity, one.number, size, {}, row, caller};
    if (!roles::is_protocol_probe(one.frame->request)) return admit(std::move(call), one.decoded);
    // Anybody may send the probe. Programs of 0.4.0 take a refusal for an outdated hospital.
    const ChainAccess::Heights heights = context_->chains().heights();
    context_->answer(call, roles::ProtocolNumber{roles::records_protocol, heights.sup, heights.sup_time});
  };
  context_->work(
      [this, who = caller->identity, frame = std::move(frame)](RecordContext::Worker& /*own*/) mutable {
        const auto read = decode<roles::NumberedRequest>(ByteView(frame).subspan(1));
        const auto number = decode<std::uint64_t>(ByteView(frame).subspan(1, std::min(frame.size() - 1, sizeof(std::uint64_t))));
        wipe(frame.data(), frame.size());  // there may be a key in it
        return Arrived{number.value_or(0), read, read ? decode_for(who, read->request) : reject(read.error())};
      },
      [this, from, take](const Arrived& one) { questions_.add(from, [take, one](bool is_there) { take(one, is_there); }); });
}

void RecordServer::admit(RecordCall call, const Checked<std::shared_ptr<Decoded>>& decoded) {
  if (!decoded) return context_->refuse(call, decoded.error());
  gate_.admit(std::move(call), [this, request = *decoded](const RecordCall& admitted) {
    if (const auto served = request->serve(*this, admitted); !served) context_->refuse(admitted, served.error());
  });
}

// The request that the parts make up passes the gate by its own row.
Checked<void> RecordServer::take_part(RecordCall call, const roles::IntakePart& part) {
  TRY(const auto whole, intake_.collect(part));
  if (whole) call.row = whole->row();
  whole ? admit(call, decode_for(call.caller, *whole)) : context_->answer(call, roles::Done{});
  return {};
}

void RecordServer::hear(PeerId from, const Bytes& frame) {
  const auto response = decode<roles::NumberedResponse>(ByteView(frame).subspan(1));
  if (!response) return ban(from, std::string(explain(response.error())));
  letters_.on_response(from, *response);
  front_.on_response(from, *response);
  directories_.on_response(from, *response);
  new_keys_.on_response(hospitals_.at(from.value() - 1), *response);
  excerpt_copies_.on_response(hospitals_.at(from.value() - 1), *response);
}

}  // namespace caduceus
