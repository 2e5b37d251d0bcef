<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Code;

/**
 * Sends an outcome with its attempt's last report. A firewall may block what the job has logged, in any way, and that
 * must not make the job run again. So the report gets shorter for as long as only smaller calls reach a node.
 *
 * @internal
 */
final class LastReport
{
    /** Seconds for a handful of tries. */
    private const SOME_TRIES = 0.3;

    private bool $wasInDoubt = false;

    /**
     * @param Closure(array<string, mixed>, ?float): Reply $call  sends the outcome with more members, and a patience
     * @param Closure(): Reply                             $probe makes a small change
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
        $withoutOutput = array_diff_key($report, ['output' => true]);
        $onlyResult = array_intersect_key($report, ['result' => true]);

        foreach ([$report, $report, $withoutOutput, $onlyResult] as $members) { // the first may have met an outage
            $reply = $this->call($members, self::SOME_TRIES);
            if (self::isOfNode($reply) || !self::isOfNode(($this->probe)())) {
                return $reply;
            }
        }

        return $reply->isRejected && $onlyResult !== []
            ? new Reply(new Answer(Code::FAILED, '', ['result_blocked' => true]), true, $this->wasInDoubt)
            : $this->call($onlyResult, $this->patience);
    }

    /** @param array<string, mixed> $members */
    private function call(array $members, ?float $patience): Reply
    {
        $reply = ($this->call)($members, $patience);
        $this->wasInDoubt = $this->wasInDoubt || $reply->wasInDoubt;

        return new Reply($reply->answer, $reply->isFinal, $this->wasInDoubt, $reply->isRejected);
    }

    private static function isOfNode(Reply $reply): bool
    {
        return $reply->isFinal && !$reply->isRejected;
    }
}
