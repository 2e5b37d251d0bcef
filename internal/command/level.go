package command

import (
	"errors"
	"fmt"
	"maps"

	"pogod/internal/tagged"
)

// A node stops at what it does not know, and replicas that follow different rules come to differ. So everything that
// nodes must agree on belongs to a feature level, and is used only once the cluster has reached that level. SetLevel
// raises it when all members know the new one.

// Floor is the level of the previous release. A node works only with members that know it, and serves only once it has
// applied it. So only state machines ask for a lower level, to apply old entries as their release did.
const Floor = 6

// levels is the one table that says what each level adds; the first row is level 1. The row of a released level never
// changes. What no row has is never proposed and never sent.
//
// A field keeps its values: a new value, other than a Cause, comes as a new field.
var levels = []Features{
	{
		Commands: map[Op]Set{
			OpenSession: bits(tagNode, tagNumber),
			EndSession:  bits(tagSession),
			Define:      bits(tagHash, tagDefinitions),
			Tick:        bits(tagTime),
			Reserve:     bits(tagQueue, tagSession, tagWorker, tagCount),
			SetTime:     bits(tagTime),
			SetLevel:    bits(tagNumber),

			Push:     bits(tagQueue, tagPayload, tagDelay, tagOptions),
			PushMany: bits(tagQueue, tagDelay, tagOptions, tagItems),
			Touch:    bits(tagQueue, tagMillis, tagSeq, tagLease, tagDelay),
			Ack:      bits(tagQueue, tagMillis, tagSeq, tagLease, tagOutput),
			Release:  bits(tagQueue, tagMillis, tagSeq, tagLease, tagDelay, tagReason, tagCause, tagOutput),
			Fail:     bits(tagQueue, tagMillis, tagSeq, tagLease, tagReason, tagOutput),

			RetryFailed:  bits(tagQueue, tagMillis, tagSeq),
			ForgetFailed: bits(tagQueue, tagMillis, tagSeq),
			PurgeFailed:  bits(tagQueue),
			Count:        bits(tagQueue, tagTooLarge, tagShutdown, tagBackend),
			Pause:        bits(tagQueue),
			Resume:       bits(tagQueue),
			Clear:        bits(tagQueue, tagFrom),
			Delete:       bits(tagQueue, tagMillis, tagSeq),
			RetryAll:     bits(tagQueue, tagReason, tagDelay, tagFrom, tagTo, tagTag, tagText),
			DeleteMany:   bits(tagQueue, tagItems, tagStates),
			RemoveQueue:  bits(tagQueue),

			Fire:           bits(tagNumber, tagFrom, tagTo),
			Skip:           bits(tagNumber, tagFrom, tagTo, tagCount, tagReason),
			PauseSchedule:  bits(tagNumber),
			ResumeSchedule: bits(tagNumber),
			RunSchedule:    bits(tagQueue, tagNumber, tagFrom),
		},
		Causes:           span(0, 6),
		Options:          span(1, 10),
		Definitions:      span(1, 4),
		QueueSettings:    span(1, 12),
		ScheduleSettings: span(1, 13),
		PeerFrames:       span(1, 6) | span(16, 26),
		HubPackets:       span(1, 21),
		HubFields:        span(1, 22),
	},
	{
		Commands: map[Op]Set{
			Push:        bits(tagOrigin),
			PushMany:    bits(tagOrigin, tagEach),
			Release:     bits(tagPayload),
			Fail:        bits(tagPayload),
			PromoteMany: bits(tagQueue, tagItems),
			RetryMany:   bits(tagQueue, tagItems),
			Postpone:    bits(tagQueue, tagMillis, tagSeq, tagLease, tagDelay, tagOutput, tagHolds),
			Pause:       bits(tagDelay, tagKey),
			Resume:      bits(tagKey),
			SetLimits:   bits(tagQueue, tagPayload, tagDelay),

			Lock:        bits(tagKey, tagPayload, tagDelay, tagNumber, tagOrigin, tagFlags),
			Unlock:      bits(tagKey, tagPayload, tagNumber, tagCount, tagFlags),
			ExtendLock:  bits(tagKey, tagPayload, tagDelay, tagFlags),
			SetValue:    bits(tagKey, tagPayload, tagDelay, tagFlags),
			Increment:   bits(tagKey, tagCount, tagTo, tagDelay, tagFlags),
			DeleteValue: bits(tagKey, tagPayload, tagFlags),
			ExtendValue: bits(tagKey, tagPayload, tagDelay, tagFlags),
			ClearValues: bits(tagKey),
			Read:        0,

			SetSecret: bits(tagKey, tagPayload, tagNumber),
		},
		Rules: bits(
			FormatMarked, QueuesBounded, ReplacementTakesKey, FairTicks, LagsNoted, JobsDescribed, CreditsAhead,
			SessionsBounded),
		Options:       span(11, 13),
		QueueSettings: span(13, 21),
		PeerFrames:    span(27, 29),
		HubPackets:    span(22, 22),
		HubFields:     span(23, 23),
	},
	{
		Commands: map[Op]Set{
			Compare:  0,
			Compared: bits(tagPayload),

			Rerun:   bits(tagQueue, tagMillis, tagSeq),
			Correct: bits(tagQueue, tagMillis, tagSeq, tagPayload, tagFromStart),

			RunSchedule: bits(tagTo),

			KeepStep: bits(tagQueue, tagMillis, tagSeq, tagLease, tagStep, tagPayload, tagPushes),
			Sleep:    bits(tagQueue, tagMillis, tagSeq, tagLease, tagStep, tagDelay, tagOutput),
			WaitFor:  bits(tagQueue, tagMillis, tagSeq, tagLease, tagStep, tagDelay, tagOutput),
			Signal:   bits(tagQueue, tagMillis, tagSeq, tagKey, tagStep, tagPayload, tagOrigin),

			RetryFailed: bits(tagFromStart),
			RetryMany:   bits(tagFromStart),

			Push:           bits(tagOutbox, tagKey, tagAfter, tagNumber),
			SweepOutbox:    bits(tagOutbox, tagWorker, tagPayload),
			ForgetReceipts: bits(tagOutbox, tagTo),
			RemoveOutbox:   bits(tagOutbox),
		},
		PeerFrames: span(7, 7) | span(30, 33),

		Rules: bits(
			DeadLettersAtOnce, RateKeepsQueue, RatesRefunded, TermsMarked, OrdersKept, DelayEndsKept, GapsKept,
			TrailsKept, IDsConsecutive, FailedKeysListed),
	},
	{
		Commands: map[Op]Set{
			Accept:     bits(tagQueue, tagMillis, tagSeq, tagLease, tagWorker, tagDelay),
			Tick:       bits(tagDelay),
			Lock:       bits(tagLease),
			ExtendLock: bits(tagLease),

			NoteBackup:  bits(tagPayload, tagDelay),
			ReportTasks: bits(tagKey, tagItems),
		},
		Options: bits(optionTakesKeyFrom),
		Rules: bits(
			OutboxesIndependent, LargeValuesApart, KeyLeadsToLastJob, RetriesOverfill, ErasingBudgeted,
			DuplicatesMarked, OffersUncharged),
	},
	{
		Commands: map[Op]Set{
			Once: bits(tagPayload, tagNumber, tagFrom, tagCount, tagTime, tagFlags),
			Ack:  bits(tagWorker, tagKey, tagDelay, tagProgress, tagResult),

			Report:   bits(tagQueue, tagMillis, tagSeq, tagLease, tagTime, tagProgress, tagOutput),
			Release:  bits(tagProgress, tagStep),
			Fail:     bits(tagProgress, tagStep),
			Postpone: bits(tagProgress),
			Sleep:    bits(tagProgress),
			WaitFor:  bits(tagProgress),

			PushChildren:  bits(tagQueue, tagMillis, tagSeq, tagLease, tagStep, tagItems, tagPushes),
			AwaitChildren: bits(tagQueue, tagMillis, tagSeq, tagLease, tagStep, tagDelay, tagOutput, tagProgress),
		},
		Rules: bits(
			OffersStartNothing, LateAcksCount, DeletingFreesKey, ReplacementsWait, SignalsReordered, RemoteSchedulers,
			ReservingBudgeted, DropsNoted),
		QueueSettings: span(22, 23),
	},
	{
		PeerFrames: span(8, 8) | span(34, 34),
		HubPackets: span(23, 23),
		Rules: bits(
			RemovingEndsNothing, RestartDropsFailedChildren, NeededChildrenSpared, RecallsAreFailures,
			CancelledChildrenWithheld, OldTriesDropped, FreshResultsStay, HandlesIndexed, RepeatsWithdraw,
			SupervisorsHeard, RemoteCrashesTold),
	},
	{
		Commands: map[Op]Set{
			Accept: bits(tagRenews), Ack: bits(tagRenews), Touch: bits(tagRenews),
			Push: bits(tagLock), Read: bits(tagCount), Pause: bits(tagText), Resume: bits(tagText),
			AcceptAhead: bits(tagKey, tagCount, tagWorker, tagDelay, tagRenews),
			PromoteMany: bits(tagSparesWaits, tagMillis, tagSeq, tagVersion, tagTo),
			Delete:      bits(tagVersion), Signal: bits(tagVersion), DeleteMany: bits(tagTo),
		},
		Options:    bits(optionFailureNotice, optionOnDuplicate),
		PeerFrames: span(35, 35),
		Rules: bits(
			HandledFailuresStay, DeadLettersPassCaps, FreshResultsGoLast, LaravelJobsKnown, LaravelFailuresIndexed,
			ScriptsOutliveNodes, ErrorsKept),
	},
}

// Rule is a change of what a state machine does with the same command. Numbers are append-only.
type Rule uint

// The rules. A state machine asks Features.Follows, and keeps the former behaviour for lower levels.
const (
	// FormatMarked: the data file says that it has format 2, so that no earlier pogod opens it.
	FormatMarked Rule = 1
	// QueuesBounded: no queue is created beyond the limit of queues.
	QueuesBounded Rule = 2
	// ReplacementTakesKey: a run that replaces another one takes over its unique key.
	ReplacementTakesKey Rule = 3
	// FairTicks: the queues share a Tick's allowance.
	FairTicks Rule = 4
	// LagsNoted: entries have a Lag, and what was set to be due during a lag moves when time leaps.
	LagsNoted Rule = 5
	// JobsDescribed: jobs have a name and an origin, also those that a state machine pushes.
	JobsDescribed Rule = 6
	// CreditsAhead: the credits that a node sends may ask for jobs ahead, and in batches.
	CreditsAhead Rule = 7
	// SessionsBounded: only so many nodes without a live session are remembered.
	SessionsBounded Rule = 8
	// DeadLettersAtOnce: the end of a session pushes the dead letters of the jobs that it fails, instead of the next
	// command.
	DeadLettersAtOnce Rule = 9
	// RateKeepsQueue: an idle queue that a push made is not removed while its last job still counts against its rate.
	RateKeepsQueue Rule = 10
	// RatesRefunded: the last job that has used a rate uses none of it if it is given back.
	RatesRefunded Rule = 11
	// TermsMarked: the state has a mark for each of its last terms, which tells its history from any other.
	TermsMarked Rule = 12
	// OrdersKept: a domain's record in the vault also has its order, its former keys and requests to replace it.
	OrdersKept Rule = 13
	// DelayEndsKept: a job stores when its last delay ended.
	DelayEndsKept Rule = 14
	// GapsKept: a schedule stores which of the slots that it missed last have no job yet.
	GapsKept Rule = 15
	// TrailsKept: a retry adds the job that it replaces to a trail, which goes with the new job.
	TrailsKept Rule = 16
	// IDsConsecutive: the delayed jobs of one push get consecutive numbers also while cluster time lags.
	IDsConsecutive Rule = 17
	// FailedKeysListed: a failed job can be found by the unique key that it had, so that signals reach it.
	FailedKeysListed Rule = 18
	// OutboxesIndependent: a pusher need not read its rows again only because receipts of other rows were forgotten.
	OutboxesIndependent Rule = 19
	// LargeValuesApart: the data file stores a large value apart from its neighbours.
	LargeValuesApart Rule = 20
	// KeyLeadsToLastJob: a signal by key reaches a failed job only while no later job has had that key.
	KeyLeadsToLastJob Rule = 21
	// RetriesOverfill: a failed job, and one that is larger than max_bytes, may enter a queue that is not full yet.
	RetriesOverfill Rule = 22
	// ErasingBudgeted: deleting a trail, or the steps of a job that is given back, counts against the entry's budget.
	ErasingBudgeted Rule = 23
	// DuplicatesMarked: a step stores for all of its jobs, and not only the first few, whether they were duplicates.
	DuplicatesMarked Rule = 24
	// OffersUncharged: a job that is only offered to a remote worker is given back, however its lease ends.
	OffersUncharged Rule = 25
	// OffersStartNothing: Accept checks pause, hold, expiry and rates. An offer that goes back restores turn and rates,
	// and so does a job that its remote worker gives back.
	OffersStartNothing Rule = 26
	// LateAcksCount: a remote lease that has run out can still ack its job, until another attempt begins.
	LateAcksCount Rule = 27
	// DeletingFreesKey: a job that is deleted while it runs gives up its unique key at once.
	DeletingFreesKey Rule = 28
	// ReplacementsWait: in any queue, a schedule's job waits for the end of the job that it replaces.
	ReplacementsWait Rule = 29
	// SignalsReordered: a signal during a remote attempt is the job's newest step, even if a wait for it is older.
	SignalsReordered Rule = 30
	// RemoteSchedulers: a scheduler that no schedule runs may report its tasks.
	RemoteSchedulers Rule = 31
	// ReservingBudgeted: an entry that has reserved 8 MiB of payloads reserves no more.
	ReservingBudgeted Rule = 32
	// DropsNoted: a queue stores when the newest job completed that it has not kept.
	DropsNoted Rule = 33
	// RemovingEndsNothing: the children of a failed or completed job go on when it is deleted.
	RemovingEndsNothing Rule = 34
	// RestartDropsFailedChildren: a retry from the start also deletes the job's failed descendants.
	RestartDropsFailedChildren Rule = 35
	// NeededChildrenSpared: max_failed and retain_failed take no child whose parent may still need it.
	NeededChildrenSpared Rule = 36
	// RecallsAreFailures: a child that fails for its parent's time-out gets a dead letter, or keeps its own reason.
	RecallsAreFailures Rule = 37
	// CancelledChildrenWithheld: no attempt of a child begins while a chore is on its way to cancel it.
	CancelledChildrenWithheld Rule = 38
	// OldTriesDropped: a retry drops the steps that only the job before it has counted its tries with.
	OldTriesDropped Rule = 39
	// FreshResultsStay: at a cap, the queue's oldest job goes in place of one whose result a page may be about to read.
	FreshResultsStay Rule = 40
	// HandlesIndexed: an index of all queues leads from a handle to its jobs.
	HandlesIndexed Rule = 41
	// RepeatsWithdraw: for a job that may no longer begin, a repeated ack makes an offer that any node takes back.
	RepeatsWithdraw Rule = 42
	// SupervisorsHeard: nodes tell each other of the beats of supervisors, and the leader frees the jobs of a silent one.
	SupervisorsHeard Rule = 43
	// RemoteCrashesTold: a job of Laravel that fails by a crash under a supervisor gets a dead letter without failed_to.
	RemoteCrashesTold Rule = 44
	// HandledFailuresStay: a retry renews no failed try and no children after which the job has finished a later step,
	// except those that have ended the job. A retry of all leaves such children out.
	HandledFailuresStay Rule = 45
	// DeadLettersPassCaps: only a cap of its queue's own drops a dead letter, and none drops a failure notice.
	DeadLettersPassCaps Rule = 46
	// FreshResultsGoLast: at a cap, a result of the last ten minutes goes only if it is the queue's oldest job.
	FreshResultsGoLast Rule = 47
	// LaravelJobsKnown: a job of Laravel gets a failure notice without asking, and its lack of memory counts against
	// max_crashes.
	LaravelJobsKnown Rule = 48
	// LaravelFailuresIndexed: each queue has an index of Laravel's failed jobs, and a UUID leads to them.
	LaravelFailuresIndexed Rule = 49
	// ScriptsOutliveNodes: a job of pogo_queue_reserve keeps its lease when its session ends, as a remote one.
	ScriptsOutliveNodes Rule = 50
	// ErrorsKept: a history and a trail keep their first error, and an attempt keeps the application's own line.
	ErrorsKept Rule = 51
)

// Features is what a feature level has.
type Features struct {
	Commands map[Op]Set // with the tags of their fields
	Causes   Set        // of a release
	Options  Set        // the tags of Options
	Rules    Set

	Definitions      Set // the tags of queue.Definitions
	QueueSettings    Set // the tags of queue.Definition
	ScheduleSettings Set // the tags of cron.Definition

	PeerFrames Set // the ops of server/cluster
	HubPackets Set // the verbs of wshub
	HubFields  Set // the tags of its packets
}

// Set holds numbers below 64, one bit each.
type Set uint64

// Has reports whether n is in the set.
func (s Set) Has(n uint64) bool { return s>>n&1 != 0 }

func bits[T ~uint | ~int](numbers ...T) (s Set) {
	for _, n := range numbers {
		s |= 1 << n
	}
	return s
}

func span(first, last uint) Set { return 1<<(last+1) - 1<<first }

// upTo has, for each level from 1 on, its own features and those of all lower levels.
var upTo = accumulate(levels)

func accumulate(rows []Features) (all []*Features) {
	sum := Features{Commands: map[Op]Set{}}
	for _, row := range rows {
		sum.Commands = maps.Clone(sum.Commands)
		for op, fields := range row.Commands {
			sum.Commands[op] |= fields
		}

		sum.Causes |= row.Causes
		sum.Options |= row.Options
		sum.Rules |= row.Rules
		sum.Definitions |= row.Definitions
		sum.QueueSettings |= row.QueueSettings
		sum.ScheduleSettings |= row.ScheduleSettings
		sum.PeerFrames |= row.PeerFrames
		sum.HubPackets |= row.HubPackets
		sum.HubFields |= row.HubFields
		all = append(all, new(sum))
	}
	return all
}

// MaxLevel is the feature level of this version.
func MaxLevel() uint64 { return uint64(len(upTo)) }

// At returns what a cluster at that level may use. Do not change it.
func At(level uint64) *Features { return upTo[min(max(level, 1), MaxLevel())-1] }

// Follows reports whether a rule applies.
func (f *Features) Follows(r Rule) bool { return f.Rules.Has(uint64(r)) }

// HasFailureNotices reports whether a push may ask for a notice of its job's failure.
func (f *Features) HasFailureNotices() bool { return f.Options.Has(optionFailureNotice) }

// ChecksVersions reports whether a command can spare a job that has changed since its sender saw it.
func (f *Features) ChecksVersions() bool { return f.Commands[Delete].Has(tagVersion) }

// RenewsLeases reports whether a remote worker can ask for a short lease.
func (f *Features) RenewsLeases() bool { return f.Commands[Accept].Has(tagRenews) }

// HasTrays reports whether a supervisor can accept jobs ahead.
func (f *Features) HasTrays() bool { return f.Commands[AcceptAhead] != 0 }

// PushesTakeLocks reports whether a push can take a lock with its job.
func (f *Features) PushesTakeLocks() bool { return f.Commands[Push].Has(tagLock) }

// ReadsCountTries reports whether a Read can count the tries of locks that a node has refused itself.
func (f *Features) ReadsCountTries() bool { return f.Commands[Read].Has(tagCount) }

// Allow reports whether well-formed encoded commands use nothing but these features. It does not look into
// definitions; leader.Leader does.
func (f *Features) Allow(commands []byte) bool {
	for len(commands) > 0 {
		may, ok := f.Commands[Op(commands[0])]
		fields, rest, err := cut(commands[1:])
		if !ok || err != nil {
			return false
		}

		r := tagged.Read(fields)
		for tag := range r.Tags() {
			if !may.Has(tag) || !f.allowsValue(tag, &r) {
				return false
			}
		}
		commands = rest
	}
	return true
}

// allowsValue looks into r's current field, if its values belong to feature levels.
func (f *Features) allowsValue(tag uint64, r *tagged.Reader) bool {
	switch tag {
	case tagCause:
		return f.Causes.Has(r.Uint())
	case tagOptions:
		return tagsOf(r.Bytes())&^f.Options == 0
	case tagPushes:
		return f.Allow(r.Bytes())
	}
	return true
}

var (
	// ErrHeldBack is the ErrNotAccepted of something that not all members know yet.
	ErrHeldBack = fmt.Errorf("%w: not all nodes of the cluster support this yet; "+
		"run the same pogod on all of them", ErrNotAccepted)
	// ErrNewerLevel is returned for data that a later version of pogod has written.
	ErrNewerLevel = errors.New("a newer pogod has used this data")
)

// CheckLevel fails with ErrNewerLevel if a cluster's level is higher than this version's.
func CheckLevel(level uint64) error {
	if level <= MaxLevel() {
		return nil
	}
	return fmt.Errorf("%w: the cluster has feature level %d, and this version knows up to %d; "+
		"start the newer pogod again, because a downgrade is not possible", ErrNewerLevel, level, MaxLevel())
}
