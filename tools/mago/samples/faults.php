<?php

// Faults that Mago must report, each with the code beside it. scripts/lint-php.sh fails if one is missed.

declare(strict_types=1);

namespace Pogod\Samples;

use Illuminate\Queue\QueueManager;
use Pogod\Job;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\DelayStamp;

function wrongArguments(QueueManager $queues): void
{
    echo str_repeat('-', 'twice'); // finds: invalid-argument
    echo pogo_queue_push(7, 'payload'); // finds: invalid-argument
    $queues->addConnector('pogod', 7); // finds: invalid-argument
    echo (new DelayStamp('soon'))->getDelay(); // finds: invalid-argument
    echo (new DelayStamp())->getDelay(); // finds: too-few-arguments
}

/** @param array<array-key, int> $counts */
function keysThatMayBeNumbers(array $counts): void
{
    foreach ($counts as $queue => $count) {
        echo pogo_queue_push($queue, "$count"); // finds: less-specific-argument
    }
}

function missingNames(Job $job): void
{
    $job->noSuchMethod(); // finds: non-existent-method
    no_such_function(); // finds: non-existent-function
    echo $job->noSuchProperty; // finds: non-existent-property
}

function uncheckedResults(Envelope $envelope, string $path): void
{
    $envelope->last(DelayStamp::class)->getDelay(); // finds: possible-method-access-on-null
    echo strlen(file_get_contents($path)); // finds: possibly-false-argument
}

function wrongResult(): int
{
    return 'seven'; // finds: invalid-return-statement
}
