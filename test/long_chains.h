// Grows both chains in a hospital's stores, as its nodes write them: as long as one likes, since a block costs two hashes
// and no signature. SUP's block of a height observes MED's block of that height, and confirms the one below it.
#pragma once

#include "core/chain/sup_transaction.h"
#include "core/trie/patricia_trie.h"
#include "host/med/med_store.h"
#include "host/sup/sup_store.h"
#include "test/med_world.h"

namespace caduceus {

class LongChains {
 public:
  static constexpr std::uint16_t hospitals = 4;

  // REQUIRES: the stores are new, and outlive this object.
  LongChains(store::Store& sup, store::Store& med) : sup_(sup), med_(med) {
    miner_.state = empty_trie_root;
    const NetworkId net = miner_.genesis.previous;
    auto sup_store = SupStore::open(sup, net, ~std::uint64_t{0});
    auto med_store = MedStore::open(med, net, miner_.genesis);
    CHECK(sup_store && med_store);
    sup_store_ = *std::move(sup_store);
    med_store_ = *std::move(med_store);
  }

  [[nodiscard]] const med::MedMiner& miner() const { return miner_; }
  [[nodiscard]] const MblockHeader& newest() const { return newest_; }

  // Adds so many blocks to either chain. The newest one of MED is open.
  void grow(std::size_t blocks) {
    constexpr std::size_t at_once = 1000;
    for (std::size_t left = blocks; left > 0;) {
      const std::size_t some = std::min(left, at_once);
      for (std::size_t i = 0; i < some; ++i) add({});
      write();
      left -= some;
    }
  }
  // Adds one whose block of MED has these bundles, and a rival that loses its place with the next block. Returns the
  // rival.
  MblockHeader grow_with_rival(std::vector<Bundle> bundles) {
    MblockHeader rival = mine({}, 1001);
    add(std::move(bundles), &rival);
    write();
    return rival;
  }

 private:
  MblockHeader mine(const MedBody& body, std::uint64_t later) {
    MblockHeader header = miner_.draft(newest_, later);
    header.transactions = transaction_tree(body).root();
    header.sblock_height = sup_height_;
    return med::MedMiner::work_on(header);
  }

  void add(std::vector<Bundle> bundles, const MblockHeader* rival = nullptr) {
    MedBody body;
    body.bundles.items = std::move(bundles);
    const MblockHeader below = newest_;
    newest_ = mine(body, 1000);
    SupBody observed;
    observed.observed.items.push_back(newest_);
    med_output_.executed.push_back({{newest_, body}, mblock_hash(newest_), med::State()});
    if (rival != nullptr) {  // of two with equal work the first one leads
      observed.observed.items.push_back(*rival);
      med_output_.executed.push_back({{*rival, MedBody()}, mblock_hash(*rival), med::State()});
    }
    if (below.height > Height(0)) med_output_.final.push_back(below);
    add_sblock(below, encode_body(observed));
  }

  void add_sblock(const MblockHeader& anchor, Bytes body) {
    SupHeader header;
    header.height = ++sup_height_;
    header.view = View(sup_height_.value());
    header.justify = certificate_;
    header.time = newest_.time;
    header.body = body_hash(body);
    header.roots = {mblock_hash(anchor), anchor.height, {}, empty_trie_root, empty_trie_root};
    certificate_ = certify(header);
    sup_output_.committed.push_back({header, {std::move(body)}});
  }
  // Nobody signed this: who reads a hospital's own store does not ask for signatures.
  [[nodiscard]] static QuorumCertificate certify(const SupHeader& header) {
    QuorumCertificate qc{header.view, block_hash(header), SignerSet(hospitals), {}};
    for (std::size_t place = 0; place < 3; ++place) qc.signers.insert((place + header.height.value()) % hospitals);
    return qc;
  }

  void write() {
    const SupHeader top = sup_output_.committed.back().header;
    SupHeader second = top, third = top;
    for (SupHeader* const above : {&second, &third}) {
      const SupHeader& below = above == &second ? top : second;
      above->height = below.height + 1;
      above->view = below.view + 1;
      above->justify = certify(below);
    }
    sup_output_.proof = CommitProof{top, {{second, third}}, certify(third)};
    CHECK(sup_.write(sup_store_->batch_of(sup_output_)));
    sup_store_->written(top.height);
    CHECK(med_.write(med_store_->batch_of(med_output_)));
    static_cast<void>(med_store_->written(med_output_));
    sup_output_ = {};
    med_output_ = {};
  }

  store::Store& sup_;
  store::Store& med_;
  med::MedMiner miner_ = med::MedMiner::easy();
  std::unique_ptr<SupStore> sup_store_;
  std::unique_ptr<MedStore> med_store_;
  MblockHeader newest_ = miner_.genesis;
  Height sup_height_;
  QuorumCertificate certificate_{{}, {}, SignerSet(hospitals), {}};
  sup::Output sup_output_;
  med::Output med_output_;
};

}  // namespace caduceus
