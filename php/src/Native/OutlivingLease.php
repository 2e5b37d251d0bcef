<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Attempts\Outcome;

/**
 * The lease of a script that goes on while its node restarts. Its outcome waits for the next node.
 *
 * @internal
 */
final class OutlivingLease extends NativeLease
{
    /** Seconds. */
    private const AWAITS_NODE = 15;

    /** @var array<string, mixed> what a node keeps only in memory, and is told again before the outcome */
    private array $lastReport = [];

    private bool $isResultUntold = false;

    public function report(array $members, bool $isUrgent): Answer
    {
        $answer = parent::report($members, $isUrgent);
        if (!isset($members['result']) && !isset($members['failed_step'])) {
            return $answer;
        }

        $this->lastReport = $members + $this->lastReport;
        $this->isResultUntold = isset($members['result']) ? !$answer->isAccepted() : $this->isResultUntold;

        return $answer->code === Code::UNAVAILABLE ? new Answer(Code::ACCEPTED) : $answer;
    }

    /** A node that has been away owes nothing, so the script repeats the outcome until the cluster has decided. */
    protected function send(Outcome $outcome): int
    {
        $code = $this->sendWithReport($outcome);
        if ($code !== Code::UNAVAILABLE && $code !== Code::FAILED) { // it also fails if the node dies during the call
            return $code;
        }

        $end = Clock::now() + self::AWAITS_NODE;
        $code = $this->sendWithReport($outcome);
        if ($code !== Code::UNAVAILABLE) {
            return $code;
        }

        do {
            usleep(100_000);
            $code = $this->sendWithReport($outcome);
            $isOpen = $code === Code::UNAVAILABLE || $code === Code::FAILED && $this->steps()->isWorthRepeating();
        } while ($isOpen && Clock::now() < $end);

        return $code;
    }

    private function sendWithReport(Outcome $outcome): int
    {
        if ($this->lastReport !== [] && !$this->reportAgain()->isAccepted()) {
            $this->touch(1); // a node that has just started knows the lease only after its first commit
            $told = $this->reportAgain();
            if ($this->isResultUntold && $outcome->verb === 'ack') { // the extension knows only of a told one
                return $told->code;
            }
        }

        return parent::send($outcome);
    }

    private function reportAgain(): Answer
    {
        $answer = parent::report($this->lastReport, isUrgent: true);
        $this->isResultUntold = $this->isResultUntold && !$answer->isAccepted();

        return $answer;
    }
}
