<?php

declare(strict_types=1);

namespace Shop;

final class Mail
{
    /**
     * @param array{id: int, name: string, email: string} $to
     * @param array<string, mixed>                        $variables
     */
    public function __construct(
        public readonly string $template,
        public readonly array $to,
        private readonly array $variables = [],
        protected string $locale = 'en',
    ) {
    }

    public function send(): void
    {
        printf("Rendered %s (%s) with %d variables\n", $this->template, $this->locale, count($this->variables));
        Services::smtp($this->to);
        echo "250 OK: queued for {$this->to['email']}\n";
    }
}
