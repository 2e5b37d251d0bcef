<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Attempts\Outcome;

/**
 * Decides how one delivery of a job ends. It calls neither Laravel nor the node.
 *
 * Each event returns the outcome that is to be reported now, or null for "not yet". A job may change its mind until
 * then, as by failing after it has postponed itself. The attempt takes only the first outcome that the node accepts.
 *
 * @internal
 */
final class Ending
{
    /** Only the events change these three. */
    public Phase $phase = Phase::Delivered;
    public bool $isDeleted = false;
    public bool $isReleased = false;

    /** Only a failure replaces a postponement. */
    private ?Outcome $chosen = null;

    /** A child that has thrown is never acked: its parent must not take it for completed. */
    private ?Outcome $inPlaceOfAck = null;

    private bool $hasFailed = false;
    private bool $awaitsReturn = false;

    public function begun(): void
    {
        $this->phase = Phase::Running;
    }

    /** For a job that may still keep a step or set its result after it has deleted or released itself. */
    public function awaitReturn(): void
    {
        $this->awaitsReturn = true;
    }

    /** @param Outcome $outcome an ack, or a failure if the job was only marked as failed */
    public function deleted(Outcome $outcome): ?Outcome
    {
        $this->isDeleted = true;
        $counts = $outcome->verb === 'fail' ? !$this->isPostponed() : !$this->isReleased;

        return $counts ? $this->choose($outcome) : null;
    }

    /** A second release keeps the delay of the first. */
    public function released(int $seconds, string $reason): ?Outcome
    {
        $counts = !$this->isPostponed() && !$this->isGone();
        $this->isReleased = true;
        if (!$counts) {
            return null;
        }

        // @mago-expect analysis:possible-method-access-on-null the test with ?-> has ruled out null
        $seconds = $this->chosen?->verb === 'release' ? $this->chosen->wholeSeconds() : $seconds;

        return $this->choose(Outcome::release($seconds, $reason));
    }

    /** Ask mayPostpone() first. */
    public function postponed(Outcome $postponement): ?Outcome
    {
        $this->isReleased = true;

        return $this->choose($postponement);
    }

    /** The node has refused a postponement, and the caller of postpone() is told so. */
    public function postponementWithdrawn(): void
    {
        $this->chosen = null;
        $this->isReleased = false;
    }

    /** The node has refused a postponement of a job that has returned meanwhile. */
    public function postponementRefused(): ?Outcome
    {
        // @mago-expect analysis:possible-method-access-on-null the postponement was chosen
        return $this->choose(Outcome::release($this->chosen->wholeSeconds()));
    }

    /** The job's failed() comes before the node is told, so ask for outcome() afterwards. */
    public function failing(Outcome $outcome): void
    {
        $this->chosen = $outcome;
        $this->hasFailed = true;
    }

    /** Steps may still end the attempt, so ask for outcome() afterwards. */
    public function returned(): void
    {
        $this->phase = Phase::Returned;
    }

    /**
     * The worker fails or releases a job that has thrown, unless that has deleted itself. So a release that is not
     * reported yet is taken back. Only its delay stays.
     *
     * @param Outcome|null $ofChild the failure of a child
     */
    public function thrown(?Outcome $ofChild, bool $hasAttemptEnded): ?Outcome
    {
        $this->phase = Phase::Thrown;
        $this->inPlaceOfAck = $ofChild;
        if (!$this->isReleased || $hasAttemptEnded) {
            return $this->outcome();
        }

        $this->chosen = $this->isPostponed() ? null : $this->chosen;
        $this->isReleased = false;
        $this->isDeleted = false;

        return null;
    }

    /** Null while nothing is chosen. */
    public function outcome(): ?Outcome
    {
        return $this->inPlaceOfAck && $this->chosen?->verb === 'ack' ? $this->inPlaceOfAck : $this->chosen;
    }

    public function isPostponed(): bool
    {
        return $this->chosen?->verb === 'postpone';
    }

    public function mayPostpone(): bool
    {
        return $this->isPostponed() || !($this->isDeleted || $this->isReleased);
    }

    /** Whether the delivery has its outcome, so that only a copy of the job could come again. */
    public function isGone(): bool
    {
        return ($this->isDeleted || $this->isReleased) && !($this->awaitsReturn && $this->phase === Phase::Running);
    }

    /**
     * Whether a failure that comes now has no delivery left, and needs a record of its own. A job that is done, or
     * that a listener has deleted before its start, has not failed: nobody is to retry it.
     *
     * @param string|null $reported the verb of the outcome that has ended the attempt
     */
    public function isFailureLate(?string $reported): bool
    {
        $isDone = $this->isDeleted && ($this->phase === Phase::Delivered || $this->phase === Phase::Returned);

        return !$this->hasFailed && !$isDone && $reported !== null && $reported !== 'fail';
    }

    /** A postponed job waits for its middleware, which may hold a lock that the next worker would need. */
    private function choose(Outcome $outcome): ?Outcome
    {
        if ($this->hasFailed) {
            return null;
        }

        $this->chosen = $outcome;
        $mayWait = $outcome->verb === 'postpone' || ($this->awaitsReturn && $outcome->verb !== 'fail');

        return $mayWait && $this->phase === Phase::Running ? null : $this->outcome();
    }
}
