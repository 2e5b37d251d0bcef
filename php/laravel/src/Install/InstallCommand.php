<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Console\Command;
use Illuminate\Support\Arr;
use InvalidArgumentException;

final class InstallCommand extends Command
{
    protected $signature = 'pogod:install
        {--queue-only : Take over only the queue; the other options can add the rest later}
        {--remote : Use a node without PHP: take over only the queue, and keep queue:work}
        {--horizon : Make the workers from config/horizon.php; the default if there is one}
        {--no-horizon : Do not read config/horizon.php}
        {--horizon-env=production : The environment of that file to take}
        {--scheduler : Run the scheduler}
        {--broadcasting : Serve the WebSockets}
        {--reverb : Take over the applications of Reverb}
        {--pages : Serve the pages}
        {--octane : Serve the pages with the worker of Octane}
        {--cache= : What pogod takes over of the cache: locks, all, or keep for nothing}
        {--outbox= : Keep the jobs of a transaction in that transaction: of this connection, or of the default one}
        {--force : Replace files that are there}';

    protected $description = 'Set this application up for pogod';

    public function handle(): int
    {
        if ($this->laravel->configurationIsCached()) {
            $this->components->error('The cached configuration hides what .env says. Run config:clear first.');

            return self::FAILURE;
        }

        $stages = new Stages($this->input, $this->agrees(...));
        $replacing = $stages->replacing();
        try {
            $plan = $stages->plan();
            $changes = new Changes($plan, $replacing);
        } catch (InvalidArgumentException $e) {
            $this->components->error("{$e->getMessage()} Nothing was changed.");

            return self::FAILURE;
        }

        if ($changes->areNone()) {
            $plan->notes[] = 'All that you have asked for is set up already. Nothing was changed.';
        } else {
            $plan->todo[] = self::lastStep($plan, $replacing);
        }
        foreach ($changes->writeFiles() as $name) {
            $this->components->twoColumnDetail($name, 'written');
        }

        $works = $this->saveEnv($plan, $changes->env);
        $this->tell($plan);

        return $works ? self::SUCCESS : self::FAILURE;
    }

    private static function lastStep(Plan $plan, Replacing $replacing): string
    {
        return match (true) {
            $plan->commands !== [] => "Run the commands below in Horizon's place. docs/laravel-remote.md is the guide.",
            $plan->isRemote => 'Start your workers with `php artisan queue:work`. docs/laravel-remote.md is the guide.',
            $replacing !== Replacing::Nothing => 'Start it all with `pogod serve`.',
            $plan->needsRestart => 'Restart each node.',
            default => 'Run `pogod config reload` on each node.',
        };
    }

    /** Saves .env, and checks what the application makes of it. False: not what was planned. */
    private function saveEnv(Plan $plan, Lines $env): bool
    {
        $file = $this->laravel->environmentFile();
        $keys = array_column($plan->expected, 'key');
        $boot = new SecondBoot($this->option('env'));
        $settings = config()->get($keys);

        if ($env->isChanged()) {
            $env->save();
            $settings = $boot->read($keys);
        }
        if ($settings === null) {
            $error = $boot->error;
            $env->restore();
            if ($boot->read([]) !== null) {
                $this->components->error("The application does not boot with the new $file: $error");
                $plan->notes = [];
                array_unshift($plan->urgent, "$file is as it was. Fix the error, and run this command again.");

                return false;
            }

            $env->save();
            $plan->urgent[] = "Check the result with `php artisan about`. The installer could not: $error";
        }

        return $this->report($plan, $settings);
    }

    /** @param array<string, mixed>|null $settings what the application has now; null if that is unknown */
    private function report(Plan $plan, ?array $settings): bool
    {
        $file = $this->laravel->environmentFile();
        $faults = [];
        foreach ($settings === null ? [] : $plan->expected as $name => ['key' => $key, 'value' => $value]) {
            if ($settings[$key] !== $value) {
                $faults[$name] = "$name has no effect: $key is " . json_encode($settings[$key]) . '. Look for what '
                    . 'overrides it, in config/' . strtok($key, '.') . '.php, a provider or the environment.';
            }
        }

        foreach (array_keys($plan->env) as $name) {
            $state = isset($faults[$name]) ? 'no effect' : ($settings === null ? 'written' : 'set');
            $this->components->twoColumnDetail("$file: $name", $state);
        }

        $names = array_keys(Arr::except($plan->env, array_keys($faults)));
        if ($names !== []) {
            array_unshift($plan->urgent, 'On your servers, start the node first. Then set these together: '
                . implode(', ', $names) . '.');
        }
        array_unshift($plan->urgent, ...array_values($faults));

        return $faults === [];
    }

    private function tell(Plan $plan): void
    {
        foreach ($plan->notes as $note) {
            $this->components->info($note);
        }

        $lists = [
            'Left to do first, or work may be lost or done twice:' => $plan->urgent,
            'Left to do:' => $plan->todo,
            'Worth a look:' => $plan->checks,
        ];
        foreach (array_filter($lists) as $heading => $items) {
            $this->components->info($heading);
            $this->components->bulletList($items);
        }
        $this->output->writeln($plan->commands, $this->output::OUTPUT_RAW);
    }

    /** Without a terminal the answer is no: Symfony would wait for it on any open input. */
    private function agrees(string $question): bool
    {
        return defined('STDIN') && stream_isatty(STDIN) && stream_isatty(STDOUT) && $this->confirm($question);
    }
}
