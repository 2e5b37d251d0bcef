<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Nothing;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class PreviousAttemptTest extends TestCase
{
    public function testJobKnowsItsEarlierAttemptsWithoutAskingTheNode(): void
    {
        $this->serve(0);
        Queue::push(new Nothing());
        $this->assertNull(($job = Queue::pop())->previousAttempt());
        foreach (['first', 'second'] as $reason) {
            (fn () => $this->attempt->end(Outcome::releaseAs($this->getRawBody(), 0, $reason)))->call($job);
            Queue::pop()->postpone();
            $job = Queue::pop();
        }
        $job->delete();
        $this->awaitEmptyQueues(); // so no list has the job

        $reasons = array_map(fn (int $back): string => $job->previousAttempt($back)['reason'], [1, 2, 3]);
        $this->assertSame(['second', 'first', 'first'], $reasons);
        $this->assertSame('released', $job->previousAttempt()['outcome']);
    }
}
