#include "host/records/record_server.h"

#include <iostream>

#include "core/base/check.h"
#include "core/roles/hospital/hospital_feeds.h"
#include "core/roles/hospital/hospital_succession.h"
#include "host/records/record_renewals.h"
#include "host/records/record_replicas.h"
#include "host/records/record_senders.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds caller_ban_time{60};
constexpr std::uint64_t greeting_probe = 0;  // no other request to a hospital has this number
constexpr std::uintmax_t least_free = 1U << 30U;  // bytes of the disk

Checked<roles::AccessRequest> open_access(const SealingKey& sealing, const SealedTo& request) {
  TRY(const SecretBytes opened, open_sealed(sealing, roles::request_use, request));
  return decode<roles::AccessRequest>(opened.expose());
}

// A new record is acknowledged only from the journal; RecordIntake does the same for its writes. A read outside an emergency
// must not vanish from the audit log unnoticed, nor may a link, without which the feeds drop the patient's results.
Durability durability_for(const roles::RecordRequest& request, const std::optional<Checked<roles::AccessRequest>>& access) {
  if (std::holds_alternative<roles::Upload>(request) || std::holds_alternative<roles::Deliver>(request) ||
      std::holds_alternative<roles::AddDocument>(request) || std::holds_alternative<roles::HandOver>(request)) {
    return Durability::journalled;
  }
  const bool is_consented = access && *access && std::holds_alternative<GrantRequest>(**access);
  const bool is_link = std::holds_alternative<roles::Meet>(request) || std::holds_alternative<roles::ConfirmMeeting>(request);
  return is_consented || is_link || std::holds_alternative<roles::AskAuthored>(request) ? Durability::declared : Durability::local;
}

}  // namespace

// What a worker made of a frame. Opening what is sealed takes a multiplication, so that is done there, too.
struct RecordServer::Decoded {
  Checked<roles::NumberedRequest> request;
  std::optional<Checked<roles::AccessRequest>> access;

  static Decoded of(const SealingKey& sealing, ByteView content) {
    Decoded decoded{decode<roles::NumberedRequest>(content), {}};
    if (!decoded.request) return decoded;
    if (const auto* call = std::get_if<roles::AskRecords>(&decoded.request->request)) decoded.access = open_access(sealing, call->request);
    if (const auto* call = std::get_if<roles::AskEmergencyList>(&decoded.request->request))
      decoded.access = open_access(sealing, call->request);
    return decoded;
  }
};

Result<std::unique_ptr<RecordServer>> RecordServer::open(Runtime& runtime, const sup::Genesis& genesis, HospitalKeys keys,
                                                         std::vector<Identity> hospitals, store::Store& store, store::BlobStore& blobs,
                                                         ChainAccess& chains, const Options& options) {
  TRY(auto context, RecordContext::open(runtime, genesis, std::move(keys), store, blobs, chains));
  context->check_accounts_by(options.is_current_account);
  if (options.journal != nullptr) context->use_journal(*options.journal);
  return std::unique_ptr<RecordServer>(new RecordServer(std::move(context), std::move(hospitals), options));
}

RecordServer::RecordServer(std::unique_ptr<RecordContext> context, std::vector<Identity> hospitals, const Options& options)
    : hospitals_(std::move(hospitals)),
      folder_(options.checkpoint.parent_path()),
      context_(std::move(context)),
      questions_([this](std::function<void()> next) { context_->after({}, std::move(next)); }),
      keys_(*context_),
      level_(*context_, hospitals_),
      directories_(*context_),
      endings_(*context_),
      progress_(*context_, options.on_loss),
      files_(*context_, options.mirrored),
      letters_(*context_, hospitals_),
      notifications_(*context_, options.notifications),
      streams_(*context_),
      visits_(*context_, endings_),
      deliveries_(*context_, letters_, options.hold_days),
      answers_(*context_, streams_, letters_),
      history_(*context_, endings_),
      vault_(*context_, letters_, [this] { return has_room(); }),
      backings_(*context_),
      disputes_(*context_, letters_),
      admin_(*context_, analyses_, endings_, letters_, streams_, options.checkpoint, options.on_checkpoint),
      handovers_(*context_),
      signers_(*context_, options.enrol_signer),
      submissions_(*context_, deliveries_, signers_, letters_, admin_),
      publisher_(*context_, options.publish_every),
      front_(*context_, hospitals_),
      successors_(*context_, options.successors),
      backups_(
          *context_, endings_, options.elsewhere, [this] { return has_room(); }, options.backups),
      scrub_(*context_, options.scrub),
      shares_(*context_, options.shares) {}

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
  admin_.watch_erasures();
  letters_.start();
  notifications_.start();
  deliveries_.start();
  answers_.start();
  catalogues_.start();
  links_.start();
  vault_.start();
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
          .lacks_share = !held && held.error() == Reject::share_missing,
          .feeds = roles::all_feeds(context_->step()).items,
          .notifications = notifications_.health(),
          .journal = context_->journal().status()};
}

bool RecordServer::admits(const Caller& caller) const { return caller ? std::holds_alternative<Identity>(*caller) : backups_.has_place(); }

void RecordServer::on_up(PeerId peer, const Caller& who) {
  if (!who) return backups_.connected(peer);
  const auto* const identity = std::get_if<Identity>(&*who);
  if (identity == nullptr) return;
  callers_.insert_or_assign(peer, std::make_shared<RecordCallers::Caller>(RecordCallers::Caller{*identity, transport_->key_of(peer)}));
  if (peer.value() <= hospitals_.size()) {
    transport_->send(peer, frame_of(Channel::request, roles::NumberedRequest{greeting_probe, roles::protocol_probe()}));
    directories_.connected(peer);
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
    level_.disconnected(peer);
    directories_.disconnected(peer);
    new_keys_.disconnected(caller->second->identity);
  }
  callers_.erase(caller);
}

void RecordServer::on_trouble(const std::string& what) { std::clog << "records: " << what << '\n'; }

void RecordServer::ban(PeerId peer, const std::string& why) {
  on_trouble(std::to_string(peer.value()) + ": " + why);
  transport_->ban(peer, caller_ban_time);
}

bool RecordServer::has_room_for(const roles::RecordRequest& request) {
  return (!std::holds_alternative<roles::Deposit>(request) && !std::holds_alternative<roles::Upload>(request)) || has_room();
}

bool RecordServer::has_room() {
  std::error_code unknown;
  const auto disk = std::filesystem::space(folder_, unknown);
  const bool has_room = unknown || disk.available >= least_free;
  if (had_room_ && !has_room) on_trouble("less than 1 GiB of the disk is free: no messages or records are accepted until space is freed");
  had_room_ = has_room;
  return has_room;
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

void RecordServer::ask(PeerId from, const Connected& caller, Bytes frame) {
  const std::size_t size = context_->received(caller->identity, frame.size());
  context_->work([this, frame = std::move(frame)](
                     RecordContext::Worker& /*own*/) { return Decoded::of(context_->keys().sealing, ByteView(frame).subspan(1)); },
                 [this, from, caller, size](Decoded decoded) {
                   questions_.add(from, [this, from, caller, size, decoded = std::make_shared<Decoded>(std::move(decoded))](bool is_there) {
                     if (!is_there) return context_->drop(caller->identity, size);
                     if (!decoded->request) {
                       context_->drop(caller->identity, size);
                       return ban(from, std::string(explain(decoded->request.error())));
                     }
                     authorise({from, caller->identity, decoded->request->number, size, {}}, caller, decoded);
                   });
                 });
}

void RecordServer::authorise(RecordCall call, const Connected& caller, const std::shared_ptr<Decoded>& decoded) {
  const roles::RecordRequest& request = decoded->request->request;
  if (!may_send(sender_of(call.caller, context_->self()), request)) return context_->refuse(call, Reject::caller_other);
  // A refusal of the probe would say that this is an earlier release.
  if (roles::is_protocol_probe(request)) {
    const ChainAccess::Heights heights = context_->chains().heights();
    return context_->answer(call, roles::ProtocolNumber{roles::records_protocol, heights.sup, heights.sup_time});
  }
  if (const auto* const binding = std::get_if<roles::BindKey>(&request)) return keys_.on(std::move(call), *caller, *binding);
  const auto go_on = [this, call, caller, decoded] {
    keys_.check(caller, [this, mine = call, caller, decoded](const Checked<void>& is_genuine) mutable {
      if (!is_genuine) return context_->refuse(mine, is_genuine.error());
      mine.is_registered = caller->is_registered;
      mine.sponsor = caller->sponsor;
      serve(std::move(mine), std::move(*decoded));
    });
  };
  // The operator has to look after a restored node, and other hospitals only bring something.
  const bool depends_on_rights = call.caller.role != Role::hospital || std::holds_alternative<roles::AskToHandOver>(request) ||
                                 std::holds_alternative<roles::Readmit>(request) || std::holds_alternative<roles::EraseRecord>(request) ||
                                 std::holds_alternative<roles::AskOrders>(request) || std::holds_alternative<roles::AskLinks>(request);
  return depends_on_rights ? endings_.when_applied(call, go_on) : go_on();
}

void RecordServer::serve(RecordCall call, Decoded decoded) {
  progress_.compare();
  if (progress_.must_stop()) return context_->refuse(call, Reject::sup_behind);
  roles::RecordRequest& request = decoded.request->request;
  const auto is_current = roles::check_not_replaced(context_->step(), call.caller, request, context_->now());
  if (!is_current) return context_->refuse(call, is_current.error());
  if (std::holds_alternative<roles::AskNetwork>(request)) settle_orders(*context_, call.caller);  // a newcomer's first request
  if (roles::is_uninvited(context_->step(), call.caller)) return context_->refuse(call, Reject::invitation_cancelled);
  if (front_desk_.shuts_out(call.caller, request)) return context_->refuse(call, Reject::representation_ended);
  if (!has_room_for(request)) return context_->refuse(call, Reject::hospital_busy);
  if (!context_->require(call, durability_for(request, decoded.access))) return;
  if (!decoded.access) return dispatch(std::move(call), std::move(request));
  if (!*decoded.access) return context_->refuse(call, decoded.access->error());
  if (const auto* list = std::get_if<roles::AskEmergencyList>(&request)) {
    return earlier_readers_.on(std::move(call), **std::move(decoded.access), list->proof);
  }
  answers_.on(std::move(call), **std::move(decoded.access));
}

namespace {

template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};

}  // namespace

void RecordServer::dispatch(RecordCall call, roles::RecordRequest request) {
  std::visit(Overloaded{
                 [&](roles::Deposit& one) { letters_.on(std::move(call), std::move(one)); },
                 [&](const roles::Collect& one) { letters_.on(std::move(call), one); },
                 [&](const roles::Discard& one) { letters_.on(std::move(call), one); },
                 [&](const roles::AskLostPeriods& one) { letters_.on(std::move(call), one); },
                 [&](const roles::TellAgain& one) { letters_.on(std::move(call), one); },
                 [&](const roles::ManageChannels& one) { notifications_.on(call, one); },
                 [&](const roles::AskNotified& one) { notifications_.on(call, one); },
                 [&](const roles::ExchangeRows& one) { serve_replica(*context_, call, one, has_room()); },

                 [&](roles::AskFrontDesk& one) { front_desk_.on(call, std::move(one)); },
                 [&](const roles::AskNumbers& one) { front_desk_.on(call, one); },
                 [&](roles::AskOrders& one) { orders_.on(call, std::move(one)); },
                 [&](roles::Meet& one) { front_desk_.on(std::move(call), std::move(one)); },
                 [&](const roles::ConfirmMeeting& one) { visits_.on(std::move(call), one); },
                 [&](const roles::StoreKeyslot& one) { visits_.on(std::move(call), one); },
                 [&](const roles::RevokeGrant& one) { visits_.on(std::move(call), one); },

                 [&](roles::Upload& one) { deliveries_.on(std::move(call), std::move(one)); },
                 [&](roles::Deliver& one) { deliveries_.on(std::move(call), std::move(one)); },
                 [&](const roles::AskIntake& one) { intake_.on(call, one, has_room()); },
                 [&](const roles::ReportError& one) { submissions_.on(call, one); },
                 [&](const roles::AskErrorReports& one) { submissions_.on(call, one); },
                 [&](const roles::AddDocument& one) { submissions_.on(call, one); },
                 [&](const roles::WithdrawDocument& one) { submissions_.on(call, one); },

                 [&](const roles::AskPart& one) { streams_.on(std::move(call), one); },
                 [&](const roles::AskOwn& one) { streams_.on(std::move(call), one); },
                 [&](const roles::RetireTokens& one) { answers_.on(std::move(call), one); },

                 [&](const roles::BeginBacking& one) { backings_.on(std::move(call), one); },
                 [&](const roles::CompleteBacking& one) { backings_.on(std::move(call), one); },
                 [&](const roles::SetPinKey& one) { backings_.on(std::move(call), one); },
                 [&](const roles::ResetPinKey& one) { backings_.on(std::move(call), one); },

                 [&](const roles::DisputeWords& one) { disputes_.on(std::move(call), one); },
                 [&](const roles::AskDisputes& one) { disputes_.on(std::move(call), one); },
                 [&](const roles::AnswerDispute& one) { disputes_.on(std::move(call), one); },
                 [&](const roles::DisputedRecords& one) { disputes_.on(std::move(call), one); },

                 [&](const roles::AskRecordStatus& one) { admin_.on(std::move(call), one); },
                 [&](const roles::AskLog& one) { admin_.on(std::move(call), one); },
                 [&](const roles::AskConsole& one) { files_.update_for(one, [this, call, one] { admin_.on(call, one); }); },
                 [&](const roles::AskAccesses& one) { admin_.on(std::move(call), one); },
                 [&](const roles::EraseRecord& one) { admin_.on(std::move(call), one); },
                 [&](const roles::MakeCheckpoint& one) { files_.update([this, call, one] { admin_.on(call, one); }); },
                 [&](const roles::StateBackup& one) { progress_.on(call, one); },
                 [&](const roles::AskRecordList& one) { admin_.on(std::move(call), one); },
                 [&](const roles::NamePatient& one) { admin_.on(std::move(call), one); },
                 [&](const roles::AskPatientNames& one) { admin_.on(std::move(call), one); },
                 [&](const roles::AskNetwork& one) { admin_.on(std::move(call), one); },
                 [&](roles::Readmit& one) { visits_.on(std::move(call), std::move(one)); },

                 [&](const roles::TakeOver& one) { handovers_.on(std::move(call), one); },
                 [&](const roles::AskToHandOver& one) { handovers_.on(std::move(call), one); },
                 [&](const roles::AskTransfer& one) { deliveries_.on(call, one); },
                 [&](roles::HandOver& one) { deliveries_.on(std::move(call), std::move(one)); },

                 [&](const roles::AskNewKeys& one) { new_keys_.on(call, one); },
                 [&](const roles::AskSuccessor& one) { successors_.on(call, one); },
                 [&](roles::AskIssuer& one) { front_.on(std::move(call), std::move(one)); },

                 [&](roles::AskVaultHolder& one) { vault_.on(std::move(call), std::move(one)); },

                 [&](const roles::AskStatuses& one) { earlier_readers_.on(std::move(call), one); },
                 [&](const roles::SetExclusion& one) { history_.on(std::move(call), one); },
                 [&](const roles::AskHistory& one) { history_.on(std::move(call), one); },
                 [&](const roles::NameSystems& one) { history_.on(std::move(call), one); },
                 [&](const roles::AskRegister& one) { history_.on(std::move(call), one); },
                 [&](const roles::AskLetters& one) { letters_.on(std::move(call), one); },

                 [&](roles::UpdateDirectory& one) { directories_.on(call, std::move(one), endings_); },
                 [&](const roles::AskDirectories& one) { directories_.on(call, one); },
                 [&](const roles::AskEndpoints& one) { endpoints_.on(call, one); },

                 [&](roles::AskCatalogue& one) { catalogues_.on(call, std::move(one)); },
                 [&](roles::AskAuthored& one) { answers_.on(call, std::move(one)); },
                 [&](const roles::AskLinks& one) { links_.on(call, one); },
                 [&](roles::AskConsent& one) { consents_.on(call, std::move(one)); },

                 [&](const roles::AskEnded& one) { earlier_readers_.on(std::move(call), one); },
                 [&](const roles::OfferLicence& one) { serve_renewal(*context_, call, one); },
                 [&](const roles::AskRenewals& one) { serve_renewal(*context_, call, one); },
                 [&](const roles::SignAgain& one) { serve_renewal(*context_, call, one); },
                 [&](const roles::ReserveBackup& one) { backups_.on(call, one); },
                 [&](const roles::CancelCode& one) { backups_.on(call, one); },
                 // These were answered before they came here.
                 [&](const roles::BindKey& /*one*/) { CHECK(false); },
                 [&](const roles::AskRecords& /*one*/) { CHECK(false); },
                 [&](const roles::AskEmergencyList& /*one*/) { CHECK(false); },
             },
             request);
}

void RecordServer::hear(PeerId from, const Bytes& frame) {
  const auto response = decode<roles::NumberedResponse>(ByteView(frame).subspan(1));
  if (!response) return ban(from, std::string(explain(response.error())));
  const auto* const protocol = std::get_if<roles::ProtocolNumber>(&response->response);
  if (response->number == greeting_probe) letters_.connected(from, protocol != nullptr ? protocol->number : 0);
  letters_.on_response(from, *response);
  front_.on_response(from, *response);
  level_.on_response(from, *response);
  directories_.on_response(from, *response);
  new_keys_.on_response(from, hospitals_.at(from.value() - 1), *response);
}

}  // namespace caduceus
