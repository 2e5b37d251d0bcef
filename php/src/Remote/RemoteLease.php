<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Attempts\Lease;
use Pogod\Attempts\Outcome;
use Pogod\Http\Api;
use Pogod\Http\RunningJob;
use Pogod\Settings\Setting;
use ValueError;

/**
 * The lease of a remote worker. It keeps the attempt's time and its tied locks, as a node does for its own workers.
 *
 * @internal
 */
final class RemoteLease implements Lease, RunningJob
{
    /** The node keeps no more. */
    private const MOST_REASON_BYTES = 8 << 10;

    /** Seconds for which a job waits for a lock in one request, once its time is up. Its alarm may be a little late. */
    private const SHORTEST_WAIT = 0.25;

    /** The lease of a job without a time-out. */
    private const YEAR = 365 * 86400;

    /** Seconds for which a node that has answered counts as reachable. */
    private const HEARD_FOR = 1.0;

    /** Seconds for which an outcome is sent on with a refused token. It has more to lose than an idle worker. */
    private const SETTLE_WITH_REFUSED_TOKEN = 120.0;

    public readonly string $queue;
    public readonly string $id;

    public readonly Cluster $cluster;
    public readonly TiedLocks $locks;

    /** Seconds for which the job waits if its worker ends in the middle of it. 0: the node decides. */
    public int $backoff = 0;

    /** @var array<string, mixed> */
    private readonly array $message;

    private readonly float $timeout;
    private readonly Deadline $deadline;

    /** It is short, although its job has no time-out. */
    private bool $isRenewed;

    /** An outcome was sent, and was not refused. */
    private bool $isEnding = false;

    /** A try of that may have taken effect. That includes one which a signal handler has interrupted. */
    private bool $mayHaveEnded = false;

    private ?bool $mayComeWithAck = null;

    /** From its first report on. */
    private ?Reporter $reporter = null;

    /** When it was accepted, or awaitNode() last had an answer. */
    private float $heardAt;

    /** That of its outcome, until a node has answered. */
    private ?NextJobRequest $wish = null;

    /**
     * @param array<string, mixed> $message the answer to its accept
     * @param Tray|null            $tray    from which it has come
     */
    public function __construct(private readonly Poller $poller, array $message, private readonly ?Tray $tray = null)
    {
        $this->message = $message;
        $this->queue = $message['queue'];
        $this->id = $message['id'];
        $this->cluster = $poller->cluster;
        $this->timeout = $message['timeout'] ?: self::YEAR;
        $this->isRenewed = $message['renewed'] ?? false;
        $this->deadline = new Deadline($this->timeout);
        $this->locks = new TiedLocks($this->cluster, $this->deadline, $this->id);
        $this->heardAt = Clock::now();
    }

    /** True if an ack's answer may deliver this job. Its own ack then accepts the next, which is probably like it. */
    public function mayComeWithAck(): bool
    {
        return $this->mayComeWithAck ??= !Setting::wantsSimpleHttp() && $this->poller->mayHold($this->message);
    }

    /** False: it needs that, and this worker has no way. */
    public function beginRenewal(): bool
    {
        return !$this->isRenewed || $this->poller->renewal->begin($this->path('touch'));
    }

    public function origin(): string
    {
        return "job $this->queue {$this->message['job']} " . ($this->message['name'] ?? '');
    }

    public function longestWait(): float
    {
        return max($this->deadline->left(), self::SHORTEST_WAIT);
    }

    public function report(array $members, bool $isUrgent): Answer
    {
        if ($this->isEnding) {
            return new Answer(Code::FAILED, 'the job is settled already', ['not_held' => true]);
        }

        $this->reporter ??= new Reporter($this->cluster, $this->path('report'), $this->heardAt);

        return $this->reporter->add($members, $isUrgent);
    }

    /** Any answer to a touch shows that a leader takes changes, also after the lease has ended. */
    public function awaitNode(): void
    {
        if (Clock::now() - $this->heardAt < self::HEARD_FOR && $this->tray?->closeWithin(self::HEARD_FOR) !== false) {
            return;
        }

        $touch = fn (): Reply => $this->cluster->insist($this->path('touch'), ['timeout' => 0.001]);
        Alarm::suspendDuring($touch, $this->makeUpFor(...));
        $this->heardAt = Clock::now();
    }

    public function settle(Outcome $outcome, ?float $patience): Answer
    {
        if ($outcome->mayLag && $this->reporter === null && $this->tray?->noteDone($this->id)) {
            $this->isEnding = true;
            $this->locks->untie();

            return new Answer(Code::ACCEPTED);
        }
        if (($outcome->members['payload'] ?? null) === '') {
            throw new ValueError('the payload must not be empty');
        }
        if ($outcome->isBinary()) {
            return Answer::invalid('the payload is not UTF-8');
        }

        return $patience === null
            ? Alarm::suspendDuring(fn (): Answer => $this->insistOn($outcome), $this->makeUpFor(...))
            : Alarm::suspendDuring(fn (): Answer => $this->end($outcome, $patience));
    }

    public function touch(int $seconds = 0): int
    {
        $timeout = $seconds ?: $this->timeout; // the node does not remember the one of the accept
        $members = ['timeout' => $timeout] + ($this->becomesRenewed($seconds) ? ['renews' => true] : []);

        return Alarm::suspendDuring(function () use ($timeout, $members): int {
            $start = Clock::now();
            $answer = $this->cluster->insist($this->path('touch'), $members)->answer;
            if ($answer->isAccepted()) {
                $this->deadline->allow($timeout - (Clock::now() - $start)); // makeUpFor() adds a pause
                Alarm::allow($timeout);
            }

            return $answer->code;
        }, $this->makeUpFor(...));
    }

    public function keepAlive(): ?int
    {
        $reply = $this->cluster->call($this->path('touch'), ['timeout' => $this->timeout], patience: 0.0);
        if ($reply->answer->isAccepted()) {
            $this->deadline->allow($this->timeout);
        }

        return $reply->isFinal ? $reply->answer->code : null;
    }

    public function steps(): Answer
    {
        return $this->call('steps', null);
    }

    public function keepStep(string $name, string $result, array $pushes): Answer
    {
        return $this->call('steps', ['name' => $name, 'result' => $result, 'pushes' => $pushes]);
    }

    public function children(string $name): Answer
    {
        return $this->call('children?name=' . rawurlencode($name), null);
    }

    public function pushChildren(string $name, array $pushes): Answer
    {
        $withKey = static fn (int|string $key, array $push): array => ['key' => (string) $key] + $push;
        $children = array_map($withKey, array_keys($pushes), $pushes);

        return $this->call('children', ['name' => $name, 'children' => $children]);
    }

    public function jobId(): string
    {
        return explode(':', $this->id)[0];
    }

    public function hasRunOut(): bool
    {
        return $this->deadline->leftWithGrace() <= 0;
    }

    /** A touch that ends the time-out would leave a dead worker's job reserved for a year. No forked child renews. */
    private function becomesRenewed(int $seconds): bool
    {
        $endsTimeout = $seconds >= self::YEAR && $this->timeout < self::YEAR && !$this->isRenewed && !$this->isEnding;
        if (!$endsTimeout || !in_array($this->poller, Poller::all(), true)) {
            return false;
        }

        return $this->isRenewed = $this->poller->renewal->begin($this->path('touch'));
    }

    /** Holds the worker until a node has decided. Its loop might pause or end, and never come back to the outcome. */
    private function insistOn(Outcome $outcome): Answer
    {
        $answer = $this->end($outcome, null);
        if ($answer->says('owed')) {
            error_log("pogod: the $outcome->verb of delivery $this->id of queue $this->queue waits for a node: "
                . $answer->message);
        }

        while ($answer->says('owed') && !$this->givesUp($outcome)) {
            usleep(500_000);
            $answer = $this->end($outcome, null);
        }

        return $answer;
    }

    /** A worker that is told to stop still waits if a job that it has not begun would lose an attempt. */
    private function givesUp(Outcome $outcome): bool
    {
        if ($this->cluster->staysShutOut(self::SETTLE_WITH_REFUSED_TOKEN)) {
            return true;
        }
        $holdsNextJob = $outcome->givesBack() || ($this->mayHaveEnded && $this->wish?->accepts);

        return $holdsNextJob ? Alarm::isInSignalHandler() : $this->poller->givesUp();
    }

    private function end(Outcome $outcome, ?float $patience): Answer
    {
        $isRepeat = $this->mayHaveEnded;
        $this->isEnding = true;
        $this->locks->untie();
        if ($this->isRenewed) {
            $this->poller->renewal->end($this->path('touch'));
        }
        $this->mayHaveEnded = true;
        try {
            $reply = $this->send($outcome, $patience);
        } catch (ValueError $e) {
            $this->goOn();

            throw $e;
        }
        $this->mayHaveEnded = $isRepeat || $reply->wasInDoubt || $reply->answer->isAccepted();

        $answer = $reply->isFinal ? $reply->answer : Answer::owed($reply->answer->message);
        if ($answer->code === Code::UNAVAILABLE) { // as for a refused token, which says nothing about the outcome
            return Answer::owed($answer->message, $answer->code);
        }
        if ($answer->leavesLease()) {
            $this->goOn();
        }
        if (!$answer->says('not_held')) {
            return $answer;
        }

        if (!$this->mayHaveEnded || $this->hasRunOut()) {
            error_log("pogod: the $outcome->verb of delivery $this->id of queue $this->queue has found its lease gone. "
                . 'If that has timed out or was freed, the job may run again, or have failed.'
                . ($this->wish?->accepts ? ' The same holds for a next job that this ack may have accepted.' : ''));
        }

        // A repeat finds the lease gone that its first try has ended.
        return $this->mayHaveEnded ? Answer::of(['suspended' => true, 'result' => null]) : $answer;
    }

    private function send(Outcome $outcome, ?float $patience): Reply
    {
        $path = $this->path($outcome->verb);
        $members = array_filter($outcome->members, static fn (mixed $value): bool => $value !== null);
        if (isset($members['reason'])) {
            $members['reason'] = self::cut($members['reason']);
        }

        $suspends = $outcome->suspends();
        if ($patience === null && !$suspends) {
            $this->wish ??= $this->poller->wish($outcome, $this);
        }

        $members += $this->wish?->members() ?? [];
        $call = fn (string $path, array $members, ?float $patience): Reply => $suspends && $patience === null
            ? $this->cluster->insist($path, $members)
            : $this->cluster->call($path, $members, $patience);

        $report = $this->reporter?->membersFor($outcome->verb) ?? [];
        $reply = $report === [] ? $call($path, $members, $patience) : (new LastReport(
            static fn (array $report, ?float $patience): Reply => $call($path, $members + $report, $patience),
            fn (): Reply => $call($this->path('touch'), ['timeout' => 0.001], $patience),
            $patience,
        ))->send($report);
        if ($reply->answer->says('result_blocked')) { // another attempt would only repeat the job's effects
            return $this->send(Outcome::fail('It is done, but its result does not get past a proxy.'), $patience);
        }

        $wish = $this->wish; // a signal handler may have had this answer meanwhile
        if ($wish !== null && $reply->answer->isAccepted()) {
            $this->wish = null;
            $this->poller->keepFrom($reply->answer->fields, $wish);
        }

        return $reply;
    }

    private function goOn(): void
    {
        $this->isEnding = false;
        $this->mayHaveEnded = false;
        $this->wish = null;
        $this->locks->tieNewOnesTo($this->id);
        $this->beginRenewal();
    }

    /** @param array<string, mixed>|null $members */
    private function call(string $verb, ?array $members): Answer
    {
        $call = fn (): Answer => $this->cluster->insist($this->path($verb), $members)->answer;

        return Alarm::suspendDuring($call, $this->makeUpFor(...));
    }

    /**
     * Gives the job the time of a pause back, if its lease can last that much longer. If only this worker was cut off,
     * another may have the job by now.
     *
     * @return float the seconds that it has left
     */
    private function makeUpFor(float $pause): float
    {
        $left = $this->deadline->left() + $pause;
        if ($left <= 0) {
            return 0.0;
        }

        if (!$this->isEnding) {
            $touched = $this->cluster->insist($this->path('touch'), ['timeout' => ceil($left)])->answer;
            if (!$touched->isAccepted()) {
                return 0.0;
            }
        }
        $this->deadline->allow($left);

        return $left;
    }

    private function path(string $verb): string
    {
        return 'queues/' . Api::segment($this->queue) . '/deliveries/' . Api::segment($this->id) . "/$verb";
    }

    /** A reason may be any bytes, and a request carries only UTF-8. */
    private static function cut(string $text): string
    {
        // @mago-expect analysis:possibly-false-argument with these flags, any text can be encoded
        return json_decode(json_encode(substr($text, 0, self::MOST_REASON_BYTES + 3), JSON_INVALID_UTF8_SUBSTITUTE));
    }
}
