<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Http\Api;
use Pogod\Http\Request;
use Pogod\Http\Unsent;

/**
 * The jobs that "pogod work" lays ready for this process, with work_ahead. server/work/feeder/doc.go and
 * workers/tray/doc.go have the protocol.
 *
 * @internal
 */
final class Tray
{
    /** It opens only after a job that has taken fewer seconds. */
    private const SHORT_JOB = 0.01;

    /** Seconds for which it waits for a job, before the worker asks a node itself. */
    private const LONGEST_WAIT = 0.1;

    /** After fewer jobs it was not worth opening, and rests. That doubles up to so many seconds. */
    private const FEW_JOBS = 8;
    private const FIRST_REST = 0.02;
    private const LONGEST_REST = 5.0;

    private const MOST_BYTES = 128 << 10;

    /** False without a supervisor that has given it one. */
    private static self|false|null $own = null;

    private readonly int|false $pid;

    /** From "open" to "close". */
    private bool $isOpen = false;

    /** From "close" to "closed". */
    private bool $isClosing = false;

    /** It has noted a job as done since it was opened, and has not read "closed". */
    private bool $hasAcks = false;

    /** The handler of a signal must not close it then: nobody would know whether the note counts. */
    private bool $isNoting = false;

    /** @var list<array<string, mixed>> the deliveries that are left of the batch, the last one first */
    private array $batch = [];

    /** The id of the delivery that may begin, or that has begun and is not done. */
    private ?string $last = null;

    /** Where the next note must land. Null: the batch has ended. */
    private ?int $at = null;

    /** The Unix time after which no job of the batch must begin. */
    private float $deadline = 0.0;

    /** How far the wall clock was ahead of the steady one when the tray was opened. */
    private float $lead = 0.0;

    private int $begun = 0;
    private float $rest = 0.0;
    private float $restsUntil = -INF;

    /**
     * @param resource $answers
     * @param resource $notes
     * @param resource $requests
     */
    private function __construct(
        private readonly mixed $answers,
        private readonly mixed $notes,
        private readonly mixed $requests,
    ) {
        $this->pid = getmypid();
        stream_set_blocking($answers, false);
        stream_set_read_buffer($notes, 0);
    }

    /** Null also in a forked child, and in a program that a worker has started. */
    public static function ofProcess(): ?self
    {
        self::$own ??= Quietly::call(self::inherit(...));

        return self::$own !== false && self::$own->pid === getmypid() ? self::$own : null;
    }

    /** Whether the next job is to come from here, after one that has taken so many seconds. */
    public function suits(float $seconds): bool
    {
        return $seconds < self::SHORT_JOB && Clock::now() >= $this->restsUntil;
    }

    public function isOpen(): bool
    {
        return $this->isOpen;
    }

    /** The process must hold no job. */
    public function open(NextJobRequest $wish): void
    {
        $this->readClosed();
        if (!$this->isClosing && $this->ask('open ' . json_encode($wish->members()['next']))) {
            $this->last = $this->at = null;
            $this->batch = [];
            $this->isOpen = true;
            $this->begun = 0;
            $this->lead = microtime(true) - Clock::now();
            Api::$beforeTry = $this->awaitClosed(...);
        }
    }

    /** @return array<string, mixed>|null the next delivery; null: the tray has closed */
    public function take(): ?array
    {
        if ($this->isOpen && $this->batch === [] && $this->last === null) {
            $this->awaitBatch();
        }
        $delivery = $this->isOpen && $this->last === null ? array_pop($this->batch) : null;
        if ($delivery === null) {
            $this->close();

            return null;
        }
        $this->last = $delivery['id'];

        return $delivery;
    }

    /** False: that delivery of take() must not begin, and goes back. */
    public function begin(string $id): bool
    {
        // The wall clock goes on while a machine sleeps. If it is set back, no deadline comes later for that.
        $now = max(microtime(true), Clock::now() + $this->lead);
        if ($now > $this->deadline || !$this->note('B', $id)) {
            $this->close();

            return false;
        }
        $this->begun++;

        return true;
    }

    /** Acks a delivery of begin(). False: the worker must do that itself. */
    public function noteDone(string $id): bool
    {
        $this->hasAcks = $this->hasAcks || $this->isOpen;

        if (!$this->note('D', $id)) {
            return false;
        }
        $this->last = null;

        return true;
    }

    /** Gives all jobs back that have not begun. It does not wait for that. */
    public function close(): void
    {
        if (!$this->isOpen || $this->isNoting || $this->pid !== getmypid()) {
            return;
        }
        $this->isOpen = false;
        $this->ask('close');
        $this->isClosing = true; // not before, or the handler of a signal could wait for an answer in vain

        $longer = min(max(2 * $this->rest, self::FIRST_REST), self::LONGEST_REST);
        $this->rest = $this->begun < self::FEW_JOBS ? $longer : 0.0;
        $this->restsUntil = Clock::now() + $this->rest;
    }

    /**
     * Closes, and waits until a node has its acks. False: the time is up.
     *
     * @param (Closure(): bool)|null $stops ends the wait when it says so
     */
    public function closeWithin(float $seconds, ?Closure $stops = null): bool
    {
        $this->close();

        for ($end = Clock::now() + $seconds; $this->pid === getmypid(); $this->select(self::LONGEST_WAIT)) {
            $this->readClosed();
            if (!$this->isClosing || !$this->hasAcks) {
                break;
            }
            if (Clock::now() >= $end || $stops?->__invoke() === true) {
                return false;
            }
        }

        return true;
    }

    private static function inherit(): self|false
    {
        $given = explode(' ', (string) getenv('POGOD_WORKER_TRAY'));
        if (count($given) !== 3 || !Pulse::isChildOfSupervisor()) {
            return false;
        }
        [$answers, $notes, $requests] = array_map(Inherited::open(...), $given);

        return $answers === false || $notes === false || $requests === false
            ? false
            : new self($answers, $notes, $requests);
    }

    /**
     * A call must not overtake an ack, or a push would meet the unique key of a job that is done. To its caller, a
     * supervisor that does not answer is like a node that does not.
     *
     * @throws Unsent
     */
    private function awaitClosed(Request $request): void
    {
        if (!$this->closeWithin(min($request->timeout, Request::SHORT_TRY), $request->stops)) {
            throw new Unsent('the earlier acks of this worker wait in "pogod work", which has reached no node');
        }
    }

    private function readClosed(): void
    {
        do {
            $packet = $this->isClosing ? $this->receive() : null;
        } while ($packet !== null);
    }

    private function awaitBatch(): void
    {
        if ($this->begun > 0) {
            $this->ask('more');
        }
        $this->select(self::LONGEST_WAIT);

        $words = explode(' ', $this->receive() ?? '', 4);
        $batch = $words[0] === 'jobs' ? json_decode($words[3], true) : null;
        if (is_array($batch)) {
            $this->at = (int) $words[1];
            $this->deadline = (int) $words[2] / 1000;
            $this->batch = array_reverse($batch);
        }
    }

    private function receive(): ?string
    {
        // @mago-expect analysis:too-few-arguments the others are optional
        $packet = stream_socket_recvfrom($this->answers, self::MOST_BYTES) ?: null;
        if ($packet === 'closed') {
            $this->isClosing = $this->hasAcks = false;
            Api::$beforeTry = null;
        }

        return $packet;
    }

    /** A signal ends it. */
    private function select(float $seconds): void
    {
        $streams = [$this->answers];
        $none = null;
        Quietly::call(static fn (): bool => (bool) stream_select($streams, $none, $none, 0, (int) ($seconds * 1e6)));
    }

    /** Whether the note counts. After one that does not, no further one is written. */
    private function note(string $kind, string $id): bool
    {
        $this->isNoting = true;
        try {
            if (!$this->isOpen || $this->at === null || $id !== $this->last || $this->pid !== getmypid()) {
                return false;
            }
            $counts = self::write($this->notes, $kind) && fseek($this->notes, $this->at) === 0
                && fread($this->notes, 1) === $kind;
            $this->at = $counts ? $this->at + 1 : null;

            return $counts;
        } finally {
            $this->isNoting = false;
        }
    }

    private function ask(string $request): bool
    {
        return self::write($this->requests, "$request\n");
    }

    /** @param resource $stream */
    private static function write(mixed $stream, string $line): bool
    {
        return Quietly::call(static fn (): bool => fwrite($stream, $line) === strlen($line));
    }
}
