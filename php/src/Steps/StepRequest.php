<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Wording;

/**
 * A request to the node about a job's steps. Each may be repeated.
 *
 * @internal
 */
final class StepRequest
{
    /** Seconds for which a call is repeated while the cluster does not answer. Work that is done is worth that wait. */
    private const PATIENCE = 60;

    /** @param Closure(): Answer $call */
    public static function patiently(Closure $call): Answer
    {
        $end = hrtime(true) + self::PATIENCE * 1e9;
        while (true) {
            $answer = $call();
            if (!$answer->isWorthRepeating() || hrtime(true) > $end) {
                return $answer;
            }
            usleep(200_000);
        }
    }

    /**
     * @param string $what the step, for a message
     *
     * @return array<string, mixed> the answer's fields
     *
     * @throws Suspended|StepException
     */
    public static function expect(string $what, Answer $answer): array
    {
        if ($answer->isAccepted()) {
            return $answer->fields;
        }

        $message = Wording::namesStep($answer->message) ? $answer->message : "$what: $answer->message";

        throw $answer->says('not_held')
            ? new Suspended($message, isLost: true)
            : new StepException($message, $answer->code);
    }
}
