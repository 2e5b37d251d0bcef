<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Played;
use Illuminate\Support\Facades\Artisan;
use PHPUnit\Framework\Attributes\Group;
use Pogod\JobStatus;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Workflows\Framework;
use Pogod\Tests\Workflows\Round;
use RuntimeException;

#[Group(Workers::ANY)]
final class WorkflowRandomTest extends TestCase implements Framework
{
    public function testWorkflowsKeepTheirPromises(): void
    {
        $project = Project::installed()->onlyForJobs();
        $project->write('pogod.toml', $project->read('pogod.toml') . Round::TOML);
        $this->serve(3, ['["default"]' => '["default", "small"]'], $project);

        Round::playAll($this->project, $this->server, $this);
    }

    public function isLaravel(): bool
    {
        return true;
    }

    public function dispatch(array $plans): void
    {
        foreach ($plans as $plan) {
            dispatch(Played::of($plan));
        }
    }

    public function retry(?array $jobs): void
    {
        $this->call('queue:retry', ['id' => $jobs === null ? ['all'] : array_column($jobs, 'id')]);
    }

    public function retryFromStart(array $jobs): bool
    {
        $this->call('queue:retry', ['id' => array_column($jobs, 'id'), '--from-start' => true]);

        return true;
    }

    public function forget(object $job): void
    {
        $this->call('queue:forget', ['id' => $job->id]);
    }

    public function flush(bool $onlyOld): void
    {
        $onlyOld ? $this->call('queue:prune-failed', ['--hours' => 0]) : $this->call('queue:flush');
    }

    public function restartWorkers(): void
    {
        $this->call('queue:restart');
    }

    public function statusOf(string $handle): JobStatus
    {
        return Pogod::job($handle);
    }

    private function call(string $command, array $arguments = []): void
    {
        try {
            Artisan::call($command, $arguments);
        } catch (RuntimeException $e) {
            $this->assertStringContainsString('pogod does not have job', $e->getMessage()); // a cap has taken it
        }
    }
}
