<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Answers\Code;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Node;

/**
 * Tells the node how an attempt has ended. A refusal is not thrown: Laravel would take it for an error of the job.
 *
 * @internal
 */
final class Settlement
{
    /** False: it has refused a postponement, and the attempt goes on. */
    public static function send(Delivery $delivery, Outcome $outcome): bool
    {
        $answer = $delivery->attempt->end($outcome);
        if ($outcome->verb === 'postpone' && $answer->leavesLease()) {
            return false;
        }

        if ($answer->code !== Code::ACCEPTED) {
            report(Node::refusalOfOutcome($delivery, $answer));
        }

        return true;
    }
}
