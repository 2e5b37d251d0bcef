<?php

declare(strict_types=1);

namespace Pogod\Attempts;

/**
 * How an attempt ends.
 *
 * @internal
 */
final class Outcome
{
    /**
     * @param string               $verb    ack, release, fail, postpone, sleep, wait or join
     * @param array<string, mixed> $members as the HTTP API names them; null if not given
     * @param bool                 $mayLag  with `work_ahead`, it does not wait for the disk
     * @param bool                 $isLast  the handler has returned, so its worker is free
     */
    private function __construct(
        public readonly string $verb,
        public readonly array $members = [],
        public readonly bool $mayLag = false,
        public readonly bool $isLast = false,
    ) {
    }

    public static function ack(bool $mayLag = false): self
    {
        return new self('ack', [], $mayLag);
    }

    /** The ack that a worker gives after the handler has returned. */
    public static function done(): self
    {
        return new self('ack', mayLag: true, isLast: true);
    }

    /** For a remote worker that has not begun the job. */
    public static function giveBack(): self
    {
        return new self('release', ['cause' => 'unstarted']);
    }

    public static function release(int $seconds, string $reason = ''): self
    {
        return new self('release', ['delay' => $seconds] + ($reason === '' ? [] : ['reason' => $reason]));
    }

    public static function releaseAs(string $payload, float $seconds, string $reason): self
    {
        return new self('release', ['payload' => $payload, 'delay' => $seconds, 'reason' => $reason]);
    }

    public static function fail(string $reason, ?string $payload = null): self
    {
        return new self('fail', ['payload' => $payload, 'reason' => $reason]);
    }

    public static function postpone(float $seconds = 0.0, string $hold = ''): self
    {
        return new self('postpone', ['delay' => $seconds, 'hold' => $hold === '' ? null : $hold]);
    }

    public static function sleep(string $name, float $seconds): self
    {
        return new self('sleep', ['name' => $name, 'delay' => $seconds]);
    }

    public static function waitFor(string $name, ?float $timeout): self
    {
        return new self('wait', ['name' => $name, 'timeout' => $timeout]);
    }

    /** The wait for the children of a step. */
    public static function join(string $name, ?float $timeout): self
    {
        return new self('join', ['name' => $name, 'timeout' => $timeout]);
    }

    /**
     * For a handler that has gone without a verdict. A node sees to that itself, unless the worker is remote.
     *
     * @param 'abandoned'|'crashed'|'timed_out'|'error'|null $cause
     */
    public static function abandon(string $reason, ?string $cause = null): self
    {
        return new self('release', ['cause' => $cause, 'reason' => $reason]);
    }

    public function suspends(): bool
    {
        return in_array($this->verb, ['sleep', 'wait', 'join'], true);
    }

    public function givesBack(): bool
    {
        return ($this->members['cause'] ?? null) === 'unstarted';
    }

    /** Its delay, for a release in its place. */
    public function wholeSeconds(): int
    {
        return (int) ceil($this->members['delay']);
    }

    /** Whether it has a payload that is not UTF-8, which no node takes. */
    public function isBinary(): bool
    {
        return preg_match('//u', $this->members['payload'] ?? '') !== 1;
    }
}
