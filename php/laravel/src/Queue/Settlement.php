<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Answers\Code;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Node;

/**
 * Tells the node how an attempt has ended. A refusal is not thrown: Laravel would take it for an error of the job.
 *
 * @internal
 */
final class Settlement
{
    /** Where pogod cannot postpone, a copy takes the job's place. False: none may, or the copy was refused. */
    public static function send(CurrentJob $job, Delivery $delivery, Outcome $outcome): bool
    {
        $answer = $delivery->attempt->end($outcome);
        if ($outcome->verb === 'postpone' && $answer->leavesLease()) {
            $seconds = $outcome->wholeSeconds();
            if (!Copy::mayReplace($job, $delivery) || !Copy::push($job, $job->attempts() - 1, $seconds)->isAccepted()) {
                return false;
            }
            $answer = $delivery->attempt->end(Outcome::ack());
        }

        if ($answer->code !== Code::ACCEPTED) {
            report(Node::refusalOfOutcome($delivery, $answer));
        }

        return true;
    }
}
