<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

/** A retry by hand renews the failure that has ended a job. The application is in steps/. */
#[Group('jobs')]
final class RetriedFailuresTest extends TestCase
{
    public function testAStepIsTriedAgainAlthoughAnotherHandlerHasGoneOn(): void
    {
        $this->project = Project::installed('steps');
        $this->serve();
        $this->project->evaluate(<<<'PHP'
            $bus->dispatch(new \App\Script(
                before: '$steps->tryStep("card", fn () => $act("card", ["throw", "ok"]), tries: 1);',
                main: '$once("mail");',
            ));
            PHP);

        $failed = $this->awaitJobs(1, 'failed')[0];
        $this->assertSame(['card'], array_column($failed['history'], 'failed_step'));
        pogo_queue_retry_failed('default', $failed['id']);

        $this->awaitJobs(1, 'completed');
        $this->assertSame(['done card'], $this->project->ledger('done'));
        $this->assertSame(['step mail'], $this->project->ledger('step'));
    }

    public function testACaughtExceptionStaysAndThatOfAnotherHandlerDoesNot(): void
    {
        $this->project = Project::installed('steps');
        $this->serve();
        $this->project->evaluate(<<<'PHP'
            $bus->dispatch(new \App\Script(
                before: '$steps->step("ship", fn () => $act("ship", ["throw", "ok"]));',
                main: 'try {
                        $steps->step("card", fn () => $act("card", ["throw", "ok"]));
                    } catch (\RuntimeException) {
                        $once("invoice");
                    }
                    $steps->sleep("rest", 0.01);',
            ));
            PHP);

        $this->awaitJobs(1, 'completed');
        $this->assertSame(['done ship'], $this->project->ledger('done'));
        $this->assertSame(['step invoice'], $this->project->ledger('step'));
    }
}
