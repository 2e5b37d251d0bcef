<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Client;
use Pogod\JobStatus;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Workflows\Framework;
use Pogod\Tests\Workflows\Round;
use Symfony\Component\Process\Exception\ProcessFailedException;

/** The application is in workflows/. */
#[Group('jobs')]
final class WorkflowRandomTest extends TestCase implements Framework
{
    public function testWorkflowsKeepTheirPromises(): void
    {
        $this->project = Project::installed('workflows');
        $this->project->write('pogod.toml', Round::TOML . $this->project->read('pogod.toml'));
        $this->serve(3);

        Round::playAll($this->project, $this->server, $this);
    }

    public function isLaravel(): bool
    {
        return false;
    }

    public function dispatch(array $plans): void
    {
        $this->project->evaluate('foreach (' . var_export($plans, true) . ' as $plan) {
            $bus->dispatch(App\Played::of($plan));
        }');
    }

    public function retry(?array $jobs): void
    {
        $this->onCopies('retry', $jobs);
    }

    public function retryFromStart(array $jobs): bool
    {
        return false;
    }

    public function forget(object $job): void
    {
        $this->onCopies('remove', [$job]);
    }

    public function flush(bool $onlyOld): void
    {
        $this->onCopies('remove', null);
    }

    public function restartWorkers(): void
    {
        $this->console('messenger:stop-workers');
    }

    public function statusOf(string $handle): JobStatus
    {
        return (new Client())->job($handle);
    }

    /** @param list<object>|null $jobs whose copies in the failure transport the command gets; null: all */
    private function onCopies(string $command, ?array $jobs): void
    {
        $names = fn (array $copy): bool => $jobs === null
            || array_filter($jobs, fn (object $job): bool => str_contains($copy['payload'], "\"$job->id\""));

        $ids = array_column(array_filter($this->jobs('ready', 'failed'), $names), 'id');
        if ($ids === []) {
            return;
        }

        try {
            $this->console("messenger:failed:$command --force --quiet " . implode(' ', $ids));
        } catch (ProcessFailedException $e) { // a job that pogod has retried removes its copy when it begins
            $this->assertStringContainsString('was not found', $e->getProcess()->getOutput());
        }
    }
}
