<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Console\Command;
use InvalidArgumentException;

final class InstallCommand extends Command
{
    protected $signature = 'pogod:install
        {--queue-only : Take over only the queue; the other options can add the rest later}
        {--from= : The connections that the servers use now, with commas: pogod replaces them}
        {--remote : Use a node without PHP: take over only the queue, and write pogod-work.toml for queue:work}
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
            [$reason, $lines] = explode("\n", "{$e->getMessage()}\n", 2);
            $this->components->error("$reason Nothing was changed.");
            $this->output->write($lines);

            return self::FAILURE;
        }

        if ($changes->areNone()) {
            $plan->notes[] = 'Nothing was changed.';
        }
        foreach ($changes->writeFiles() as $name) {
            $this->components->twoColumnDetail($name, 'written');
        }

        $works = $this->saveEnv($plan, $changes->env);
        $this->tell($plan);
        if ($works) {
            $this->tellVariables($plan);
            $this->components->info(self::lastStep($plan, $replacing)
                . ' Then `php artisan pogod:check` on the server names what is left to do.');
        }

        return $works ? self::SUCCESS : self::FAILURE;
    }

    private static function lastStep(Plan $plan, Replacing $replacing): string
    {
        return match (true) {
            $plan->isRemote => 'Start your workers with `pogod work`, or run the commands of ' . WorkFile::NAME
                . ' yourself. `pogod help docs/laravel-remote.md` prints the guide.',
            $replacing !== Replacing::Nothing => 'Start the node with `pogod serve`, or as a service.',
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

        $isOverridden = fn (array $one): bool => $settings !== null && $settings[$one['key']] !== $one['value'];
        $faults = array_filter($plan->expected, $isOverridden);
        foreach ($faults as $name => ['key' => $key]) {
            $this->components->error("$name has no effect: $key is " . json_encode($settings[$key]) . '. Look for what '
                . 'overrides it, in config/' . strtok($key, '.') . '.php, a provider or the environment.');
        }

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
            $this->components->bulletList(array_unique($items));
        }
    }

    private function tellVariables(Plan $plan): void
    {
        if ($plan->env !== []) {
            $this->components->info('.env now has these lines. Put them into that of each server, once its node runs:');
        }
        foreach ($plan->env as $name => $value) {
            $this->line(str_ends_with($name, '_SECRET') ? "# Copy $name from the .env here." : "$name=$value");
        }
    }

    /** Without a terminal the answer is no: Symfony would wait for it on any open input. */
    private function agrees(string $question): bool
    {
        return defined('STDIN') && stream_isatty(STDIN) && stream_isatty(STDOUT) && $this->confirm($question);
    }
}
