<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Clock;
use Pogod\Node\Code;

/**
 * Sends an outcome with its attempt's last report. A firewall may block what the job has logged, in any way, and that
 * must not make the job run again. So a body is blamed if it fails between two other calls that a node takes.
 *
 * @internal
 */
final class LastReport
{
    /** Seconds for a handful of tries. */
    private const SOME_TRIES = 0.3;

    /** Seconds within which a firewall has refused them. A node that lacks memory is slower. */
    private const AT_ONCE = 3.0;

    private bool $wasInDoubt = false;

    /**
     * @param Closure(array<string, mixed>, ?float): Reply $call  sends the outcome with more members, and a patience
     * @param Closure(?float): Reply                       $probe makes a small change
     */
    public function __construct(
        private readonly Closure $call,
        private readonly Closure $probe,
        private readonly ?float $patience,
    ) {
    }

    /**
     * The answer says "result_blocked" if no ack can bring the result.
     *
     * @param array<string, mixed> $report
     */
    public function send(array $report): Reply
    {
        $reply = $this->sendUnlessBlocked($report);
        if ($reply !== null || !isset($report['result'])) {
            return $reply ?? $this->call([], $this->patience);
        }

        return $this->sendUnlessBlocked(['result' => $report['result']])
            ?? new Reply(new Answer(Code::FAILED, '', ['result_blocked' => true]), true, $this->wasInDoubt);
    }

    /** @param array<string, mixed> $members */
    private function sendUnlessBlocked(array $members): ?Reply
    {
        $reply = $this->call($members, self::SOME_TRIES);
        if (self::isOfNode($reply)) {
            return $reply;
        }

        $isReachable = self::isOfNode(($this->probe)($this->patience));
        $start = Clock::now();
        $reply = $this->call($members, self::SOME_TRIES);
        if (self::isOfNode($reply)) {
            return $reply;
        }

        $isBlocked = $isReachable && Clock::now() - $start < self::AT_ONCE && self::isOfNode(($this->probe)(0.0));

        return $isBlocked ? null : $reply;
    }

    /** @param array<string, mixed> $members */
    private function call(array $members, ?float $patience): Reply
    {
        $reply = ($this->call)($members, $patience);
        $this->wasInDoubt = $this->wasInDoubt || $reply->wasInDoubt;

        return new Reply($reply->answer, $reply->isFinal, $this->wasInDoubt);
    }

    private static function isOfNode(Reply $reply): bool
    {
        return $reply->isFinal && $reply->answer->code !== Code::UNAVAILABLE && !$reply->answer->says('proxy_limit');
    }
}
