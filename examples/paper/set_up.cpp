// Introduces the chains and the parties (sections 3.1 to 3.4 and 4.5.1), sets the system up (4.5.2), and registers everybody (4.5.3).
#include "examples/paper/steps.h"

namespace caduceus::paper {
namespace {

// Runs the registration of section 4.5.3 between a new member and the PKG.
IdentityKeys enrol(World& world, const Identity& identity) {
  const PendingRegistration pending = begin_registration(world.ppub, identity, world.rng);
  const IssuedKeys issued = must(issue_keys(world.master, world.parameters, pending.request, world.rng));
  return must(accept_keys(world.parameters, pending, issued));
}

// Returns the transaction that opens the account of a hospital or doctor on SUP. The PKG and the member both sign it.
Registration account_of(World& world, const IdentityKeys& keys, const Identity& hospital) {
  const SealingPublicKey sealing = publish(SealingKey::random(keys.signing.identity, world.rng), world.rng);
  RegistrationTerms terms{keys.signing.identity,
                          EncodedG1::of(keys.signing.public_point),
                          EncodedG1::of(sealing.key),
                          EncodedScalar::of(sealing.challenge),
                          EncodedScalar::of(sealing.response),
                          hospital,
                          {}};
  terms.pkg_signature = EncodedG1::of(sign_part(world.pkg_key, account_statement(world.sup.id(), terms)));
  return sign_registration(world.sup.id(), world.ppub, terms, keys.signing, world.rng);
}

// Returns the transaction that opens C's account, which shows neither ID_C nor L_C.
PatientRegistration account_of(World& world, const Patient& patient) {
  PatientRegistrationTerms terms{patient.account.identity, patient_key_hash(patient.id(), patient.keys.signing.public_point), {}};
  terms.pkg_signature = EncodedG1::of(sign_part(world.pkg_key, patient_account_statement(world.sup.id(), terms)));
  return sign_terms(world.sup.id(), terms, patient.account, world.rng);
}

Member register_hospital(World& world, std::size_t place) {
  Member hospital{enrol(world, world.sup.genesis().hospitals.items[place].identity)};
  must(world.sup.submit(account_of(world, hospital.keys, hospital.id())));
  return hospital;
}

Doctor register_doctor(World& world, const Member& employer) {
  constexpr std::uint64_t year = 365ULL * 86'400'000;
  Doctor doctor{{enrol(world, {Role::doctor, {"doctor." + employer.id().name.value}, 1})}, &employer, {}};
  must(world.sup.submit(account_of(world, doctor.keys, employer.id())));
  const Licence licence{employer.id(), doctor.id(), 0, world.sup.now(), world.sup.now() + year};
  doctor.licence = must(issue_licence(world.ppub, employer.keys.signing, licence, world.rng));
  return doctor;
}

// Does what enrol() does, and shows each message.
void register_patient(const Narrator& out, World& world) {
  out.say({"Patient C draws a secret x_C, which the PKG never learns, and asks for keys.",
           "患者 C 选取秘密值 x_C 并申请密钥。PKG 始终不知道 x_C。"});
  const Identity id{Role::patient, {to_hex(world.rng.bytes<10>())}, 1};
  const PendingRegistration pending = begin_registration(world.ppub, id, world.rng);
  out.tell("ID_C", id.name.value);
  out.show("L_C1 = x_C·P", pending.request.commitment);

  out.say({"The PKG answers with one key for signatures and one for key agreement. C checks both.",
           "PKG 返回两把密钥，一把用于签名，一把用于密钥协商。C 逐一验证。"});
  IssuedKeys issued = must(issue_keys(world.master, world.parameters, pending.request, world.rng));
  out.show("L_C = L_C1 + y_C·P", issued.public_point);
  out.show("f = H7(ID_C, P_pub, L_C)", identity_factor(id, world.ppub, issued.public_point));
  out.show("d_C = y_C + s·f", issued.partial);
  out.show("Ŝ_C = s'·H1(ID_C)", issued.agreement_g1);
  out.say({"In the paper, s' is s. Caduceus has a separate master secret for key agreement.",
           "论文中 s' 就是 s。Caduceus 为密钥协商另设了一个主私钥。"});
  world.patient.keys = must(accept_keys(world.parameters, pending, issued));
  world.patient.account = extract_aggregate_key(world.master.aggregate, med_account(world.sup.id(), id));

  issued.partial.expose() += Scalar(1);
  out.cheat({"The PKG sends a d_C that does not belong to L_C.", "PKG 发来的 d_C 与 L_C 不匹配。"},
            accept_keys(world.parameters, pending, issued), Reject::issued_partial_key);
}

}  // namespace

void overview(Narrator& out) {
  out.step({"Two chains and three kinds of nodes", "两条链与三类节点"}, "3.1, 3.2, 3.3, 3.4, 4.5.1");
  out.say({"This program runs the design of Peng, Zhang and Lin with the code of Caduceus.",
           "本程序用 Caduceus 的代码运行 Peng、Zhang 和 Lin 提出的方案。"},
          {"The numbers in brackets are sections of the summary from which we worked.", "方括号中是我们所依据的论文笔记的节号。"},
          {"The people are invented, and all secrets come from a seed. Long values are cut to their first 12 bytes.",
           "人物均为虚构，所有秘密值都由随机种子生成。较长的值只显示前 12 个字节。"});
  out.say(
      {"Caduceus changes some formulas. A paragraph that begins with \"In the paper\" says so, and docs/paper/paper.md gives the reasons.",
       "Caduceus 改动了一些公式。以“论文中”开头的段落会指出这些改动，原因见 docs/paper/paper.zh.md。"});
  out.say({"Records (EMRs) stay in hospitals. Transactions that can wait go to the public chain MED.",
           "病历（EMR）保存在医院，不上链。对时间不敏感的事务写入公有链 MED；"},
          {"Urgent ones go to the hospitals' chain SUP, which also supervises MED.",
           "对时间敏感的事务写入医院之间的联盟链 SUP，SUP 同时监督 MED。"},
          {"A hospital puts each transaction into the pool of its chain, from which a miner or SUP's leader takes it.",
           "医院把每笔事务放入相应链的事务池，再由矿工或 SUP 的主节点从中取出。"});
  out.tell({"MED, by proof of work", "MED，工作量证明"}, {"tx_mr, TX_mr, the encrypted index", "tx_mr、TX_mr、加密索引"});
  out.tell({"SUP, by HotStuff", "SUP，HotStuff 共识"}, {"tx_ur, tx_qr, the hashes of Mblocks", "tx_ur、tx_qr、Mblock 的哈希"});
  out.say({"A conscious patient authorises a doctor through TAKA.", "患者清醒时，通过 TAKA 协议向医生授权。"},
          {"For an unconscious patient, the doctor needs the patient's fingerprint and a request on SUP.",
           "患者昏迷时，医生需要患者的指纹，并且要先把请求写入 SUP。"});
  out.tell({"hospital nodes (HN) A, B, D, E", "医院节点（HN）A、B、D、E"}, {"store records and keep both chains", "存储病历，维护两条链"});
  out.tell({"doctor nodes (DN) Ā, B̄, Ē", "医生节点（DN）Ā、B̄、Ē"}, {"write and request records", "书写病历，请求病历"});
  out.tell({"patient node (PN) C", "患者节点（PN）C"}, {"decides who reads; a light node of MED", "决定谁能读病历；是 MED 的轻节点"});
}

void set_up(Narrator& out, World& world) {
  out.step({"Set-up", "系统初始化"}, "4.5.2");
  out.say({"The private key generator (PKG) draws the master secret s and publishes P_pub.",
           "私钥生成中心（PKG）选取主私钥 s，公布主公钥 P_pub。"},
          {"The hash of the system parameters and the hospitals' keys names the network, and both chains begin there.",
           "系统参数连同各医院公钥的哈希就是网络标识，两条链都从它开始。"});
  must(world.parameters.check());
  out.show("P", G1::generator());
  out.show("g = ê(P, P)", pairing(G1::generator(), G2::generator()));
  out.show("s", world.master.signing);
  out.show("P_pub = s·P", world.ppub);
  out.show({"the network", "网络标识"}, world.sup.id());
  out.show({"MED's first block, M0", "MED 的创世区块 M0"}, world.med.best().hash);

  SystemParameters altered = world.parameters;
  altered.agreement_g1 = Scalar::random(world.rng) * G1::generator();
  out.cheat({"Somebody replaces one of the master public keys with their own.", "有人把其中一个主公钥换成了自己的。"}, altered.check(),
            Reject::parameters_inconsistent);
}

void registration(Narrator& out, World& world) {
  out.step({"Registration", "注册"}, "4.5.3");
  register_patient(out, world);

  out.say({"Hospitals and doctors register in the same way, and everybody opens an account on SUP.",
           "医院和医生以同样的方式注册，各方都在 SUP 上开设账户。"},
          {"Each hospital signs a licence ρ = (ID_HN, ID_DN, EXP) for its doctor.", "医院为本院医生签发工作证 ρ = (ID_HN, ID_DN, EXP)。"});
  world.hospital_a = register_hospital(world, 0);
  world.hospital_b = register_hospital(world, 1);
  world.hospital_d = register_hospital(world, 2);
  world.hospital_e = register_hospital(world, 3);
  world.doctor_a = register_doctor(world, world.hospital_a);
  world.doctor_b = register_doctor(world, world.hospital_b);
  world.doctor_e = register_doctor(world, world.hospital_e);
  const Height opened = world.sup.commit(account_of(world, world.patient));
  const VerificationKey issuer = world.sup.key_of(world.hospital_b.id());
  must(verify_licence(world.ppub, issuer, world.doctor_b.licence, world.sup.now()));
  out.tell({"the accounts are in Sblock", "账户所在的 Sblock"}, Words("S{0}").with(opened.value()));
  out.show({"B's signature of ρ_B̄", "B 对 ρ_B̄ 的签名"}, world.doctor_b.licence.signature.response);

  SignedLicence extended = world.doctor_b.licence;
  extended.licence.expires = extended.licence.expires + 86'400'000;
  out.cheat({"B̄ adds a day to the licence's EXP.", "B̄ 把工作证的 EXP 延后了一天。"},
            verify_licence(world.ppub, issuer, extended, world.sup.now()), Reject::signature_invalid);
}

}  // namespace caduceus::paper
