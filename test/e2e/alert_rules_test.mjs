// Has `promtool test rules` show that each packaged alert fires for its fault, alone, and that a healthy node raises none.
//   node alert_rules_test.mjs
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../../tools/devnet/process.mjs';
import { skip } from './machines/machines.mjs';

const rules = fileURLToPath(new URL('../../packaging/monitoring/alerts.yml', import.meta.url));

// A series is its first value, and what is added every minute.
const healthy = {
  up: [1],
  process_start_time_seconds: [0],
  caduceus_ready: [1],
  caduceus_blobs_available: [1],
  caduceus_journal_down: [0],
  caduceus_records_damaged: [0],
  caduceus_blobs_repaired_total: [0],
  caduceus_time_seconds: [0, 60],
  caduceus_clock_jump_seconds: [0],
  caduceus_event_loop_silence_seconds: [1],
  caduceus_event_loop_delay_seconds_total: [0, 1],
  caduceus_sup_block_timestamp_seconds: [-6, 60],
  caduceus_sup_quorum: [3],
  caduceus_sup_voting: [1],
  ...Object.fromEntries([1, 2, 3, 4, 5].map((i) => [`caduceus_sup_member_connected member="h${i}"`, [1]])),
  'caduceus_sup_member_equivocated member="h2"': [0],
  caduceus_duplicate_node: [0],
  caduceus_older_disk: [0],
  caduceus_share_missing: [0],
  caduceus_med_final_height: [0, 1],
  caduceus_records: [5000, 3],
  caduceus_records_unpublished: [60],
  caduceus_disk_free_bytes: [5e11, -1e6],
  caduceus_backup_free_bytes: [5e11, -1e6],
  caduceus_last_backup_timestamp_seconds: [-3600, 60],
  'caduceus_certificate_expiry_timestamp_seconds certificate="web"': [30 * 86_400],
  'caduceus_record_requests_total outcome="ok"': [0, 600],
  'caduceus_record_requests_total outcome="unavailable"': [0, 1],
  caduceus_feed_silent: [0],
  'caduceus_feed_entries_total outcome="refused"': [3],
  'caduceus_notifications_total outcome="sent"': [0, 5],
  'caduceus_notifications_total outcome="failed"': [0, 1],
  caduceus_recovery_backup_bytes: [70],
  caduceus_recovery_backup_limit_bytes: [100],
};

// The alert, the minute in which it starts to fire, and the fault.
const faults = [
  ['NodeDown', 2, { up: [0] }],
  ['NotReady', 5, { caduceus_ready: [0] }],
  ['BlobsUnavailable', 1, { caduceus_blobs_available: [0] }],
  ['JournalDown', 1, { caduceus_journal_down: [1] }],
  ['RecordsDamaged', 1, { caduceus_records_damaged: [1] }],
  ['BlobsRepaired', 1, { caduceus_blobs_repaired_total: [0, 1] }],
  ['EventLoopStalled', 2, { caduceus_event_loop_silence_seconds: [0, 60] }],
  ['SupStalled', 2, { caduceus_sup_block_timestamp_seconds: [-6] }],
  ['ClockWrong', 2, { caduceus_time_seconds: [-20, 60] }],
  ['ClockWrong', 2, { caduceus_clock_jump_seconds: [3600] }],
  ['DuplicateNode', 1, { caduceus_duplicate_node: [0, 1] }],
  ['ManyKeysReplaced', 1, { caduceus_retirement_alarms: [0, 1] }],
  ['OlderDisk', 1, { caduceus_older_disk: [0, 1] }],
  ['Equivocation', 1, { 'caduceus_sup_member_equivocated member="h2"': [0, 1] }],
  ['DiskAlmostFull', 5, { caduceus_disk_free_bytes: [9e9] }],
  ['BackupDiskFilling', 90, { caduceus_backup_free_bytes: [9e9] }],
  ['BackupDiskFilling', 91, { caduceus_backup_free_bytes: [5e11, -5e7] }],
  ['DiskFilling', 361, { caduceus_disk_free_bytes: [5e11, -5e7] }],
  ['QuorumAtRisk', 10, { 'caduceus_sup_member_connected member="h2"': [0], 'caduceus_sup_member_connected member="h3"': [0] }],
  ['MemberUnreachable', 30, { 'caduceus_sup_member_connected member="h2"': [0] }],
  ['NotVoting', 45, { caduceus_sup_voting: [0] }],
  ['ShareMissing', 45, { caduceus_share_missing: [1] }],
  ['MedStalled', 30, { caduceus_med_final_height: [7] }],
  ['RecordsUnpublished', 135, { caduceus_records_unpublished: [60, 3] }],
  ['BackupOld', 136, { caduceus_last_backup_timestamp_seconds: [-3600] }],
  ['CertificateExpiring', 15, { 'caduceus_certificate_expiry_timestamp_seconds certificate="web"': [13 * 86_400] }],
  ['RequestsUnavailable', 11, { 'caduceus_record_requests_total outcome="unavailable"': [0, 60] }],
  ['FeedSilent', 5, { caduceus_feed_silent: [1] }],
  ['FeedRefused', 6, { 'caduceus_feed_entries_total outcome="refused"': [3, 1] }],
  ['NotificationsFailing', 16, { 'caduceus_notifications_total outcome="sent"': [9] }],
  ['Overloaded', 17, { caduceus_event_loop_delay_seconds_total: [0, 40] }],
  ['Restarting', 3, { process_start_time_seconds: [0, 60] }],
  ['RecoveryBackupsAlmostFull', 15, { caduceus_recovery_backup_bytes: [81] }],
];

const seriesOf = (values, minutes) =>
  Object.entries(values).map(([key, [first, step = 0]]) => {
    const [name, label = ''] = key.split(' ');
    return { series: `${name}{job="caduceus",instance="h1",${label}}`, values: `${first}${step < 0 ? '' : '+'}${step}x${minutes}` };
  });
const firedBy = (minute, ...names) => ({
  expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1d]))',
  eval_time: `${minute}m`,
  exp_samples: names.map((name) => ({ labels: `{alertname="Caduceus${name}"}`, value: 1 })),
});
const tests = [
  { name: 'healthy', interval: '1m', input_series: seriesOf(healthy, 400), promql_expr_test: [firedBy(400)] },
  ...faults.map(([name, minute, fault]) => ({
    name,
    interval: '1m',
    input_series: seriesOf({ ...healthy, ...fault }, minute),
    promql_expr_test: [firedBy(minute - 1), firedBy(minute, name)],
  })),
];

const alerts = readFileSync(rules, 'utf8').match(/(?<=alert: Caduceus)\w+/g);
assert.deepEqual(new Set(faults.map(([name]) => name)), new Set(alerts));
const folder = mkdtempSync(join(tmpdir(), 'alerts-'));
writeFileSync(join(folder, 'tests.yml'), JSON.stringify({ rule_files: [rules], evaluation_interval: '1m', tests }));
const { status, out, err } = await run('promtool', ['test', 'rules', join(folder, 'tests.yml')]);
rmSync(folder, { recursive: true });
if (status === 127) skip('Prometheus is not installed: ./dev test --slice monitoring');
assert.equal(status, 0, out + err);
console.log(`ok: ${alerts.length} alerts`);
