<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Answers\Answer;
use Pogod\Attempts\Delivery;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Pushes\Push;

/**
 * A new job in the place of one that pogod cannot put back. It has neither that job's steps nor its parent.
 *
 * @internal
 */
final class Copy
{
    public static function mayReplace(CurrentJob $job, Delivery $delivery): bool
    {
        return !$delivery->isChild && !Stepped::isJob($job);
    }

    public static function push(CurrentJob $job, int $delay): Answer
    {
        $changes = ['attempts' => $job->attempts()]
            + ($job->isRetried() ? ['retryUntil' => $job->retryUntil()] : []);
        $copy = json_encode($changes + $job->payload(), JSON_UNESCAPED_UNICODE | JSON_THROW_ON_ERROR);
        $options = ['delay' => $delay, 'group' => $job->group()] + Options::of($copy);

        return Node::sender()->pushPastBlock(new Push($job->getQueue(), $copy, $options));
    }
}
