<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

#[Group('remote-only')]
final class RemoteSchedulerTest extends TestCase
{
    private const SCHEDULE = <<<'PHP'
        <?php

        namespace App;

        use Symfony\Component\Scheduler as S;

        #[S\Attribute\AsSchedule('shop')]
        final class Shop implements S\ScheduleProviderInterface
        {
            public function getSchedule(): S\Schedule
            {
                $tasks = fn (string $name, string ...$steps) => new S\Trigger\CallbackMessageProvider(
                    fn () => array_map(fn (string $step) => new Task($name, [$step]), $steps),
                    uniqid(),
                    $name,
                );

                return (new S\Schedule())->add(
                    S\RecurringMessage::every(1, $tasks('good', 'ok')),
                    S\RecurringMessage::every(1, $tasks('partly', 'throw', 'ok')),
                    S\RecurringMessage::every(1, $tasks('last', 'exit')),
                    S\RecurringMessage::cron('0 0 29 2 *', $tasks('rare')),
                );
            }
        }
        PHP;

    public function testWorkerReportsItsRecurringMessages(): void
    {
        $this->project = Project::installed('remote');
        $this->project->write('src/Shop.php', self::SCHEDULE);
        $this->project->run('rm -rf var/cache');
        $this->serve(0);

        // A stalled machine may lose a report.
        $tasks = $this->project->await('the last task is cut off', function (): ?array {
            $this->console('messenger:consume scheduler_shop async --sleep=0.05');
            $list = json_decode($this->server->run('pogod cron tasks --json'), true)['tasks'];
            $tasks = array_column($list, null, 'name');

            return ($tasks['last']['problem'] ?? '') === 'its process has exited' ? $tasks : null;
        });

        $this->assertSame('ok', $tasks['good']['last_run']['outcome']);
        $this->assertSame('RuntimeException: partly went wrong', $tasks['partly']['problem']);
        $this->assertSame('remote/symfony-shop', $tasks['rare']['schedule']);
        $this->assertNotNull($tasks['rare']['next_at']);
    }
}
